package io.concord.core.protocol.watch;

import io.concord.core.format.ByteWriter;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes a watch to a stream, one frame at a time, beginning with the format version. Frames are not kept, but each is copied in
 * memory while it is written. Not thread-safe.
 */
public final class WatchFrameWriter {
    /** The content type of a watch in binary frames. */
    public static final String MEDIA_TYPE = "application/vnd.concord.watch";

    private final OutputStream out;
    private boolean begun;

    public WatchFrameWriter(OutputStream out) {
        this.out = out;
    }

    /** Writes a frame without flushing it, and returns its size in bytes. */
    public long write(WatchFrame frame) throws IOException {
        if (!begun) {
            out.write(FrameFormat.VERSION);
            begun = true;
        }
        var content = FrameFormat.write(frame);
        new ByteWriter(Integer.BYTES).i32(content.size()).writeTo(out);
        content.writeTo(out);
        return (long) Integer.BYTES + content.size();
    }
}
