package io.concord.server.http.watches;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.watch.WatchFrameWriter;
import io.concord.server.http.requests.Accept;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.watch.WatchSink;
import java.io.OutputStream;

/** Formats in which a watch is sent: server-sent events for people and browsers, frames for the Java client. */
enum WatchForm {
    EVENTS("text/event-stream") {
        @Override
        WatchSink sink(OutputStream out, boolean withPrevious, Runnable close) {
            return new EventStream(out, new EventJson(withPrevious), close);
        }
    },
    FRAMES(WatchFrameWriter.MEDIA_TYPE) {
        @Override
        WatchSink sink(OutputStream out, boolean withPrevious, Runnable close) {
            return new FrameStream(out, withPrevious, close);
        }
    };

    private final String contentType;

    WatchForm(String contentType) {
        this.contentType = contentType;
    }

    /**
     * Returns the format that a request prefers; events if it prefers neither.
     *
     * @throws RequestFailure {@link ErrorCode#NOT_ACCEPTABLE} if it accepts neither
     */
    static WatchForm of(Accept accept) {
        var type = accept.preferred(EVENTS.contentType, FRAMES.contentType)
                .orElseThrow(() -> new RequestFailure(
                        ErrorCode.NOT_ACCEPTABLE,
                        "a watch is sent as " + EVENTS.contentType + " or " + FRAMES.contentType
                                + "; accept one of them in the Accept header"));
        return type.equals(FRAMES.contentType) ? FRAMES : EVENTS;
    }

    String contentType() {
        return contentType;
    }

    /**
     * Returns the sink that writes events in this format.
     *
     * @param close ends the response; called once
     */
    abstract WatchSink sink(OutputStream out, boolean withPrevious, Runnable close);
}
