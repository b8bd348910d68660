package io.concord.cli.console;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Lets a pipe be read several times. It copies only what a reader has asked for, so a reader that refuses the beginning never
 * fills the disk. The temporary file has no name while it is open, so even a killed command leaves nothing behind.
 */
final class PipeCopy {
    private final Source source;
    private @Nullable InputStream pipe;
    private @Nullable FileChannel file;

    /** Opens the pipe. */
    interface Source {
        InputStream open() throws IOException;
    }

    PipeCopy(Source source) {
        this.source = source;
    }

    InputStream open() throws IOException {
        if (pipe == null) {
            pipe = source.open();
        }
        if (file == null) {
            file = temporary();
        }
        return new Reading(pipe, file);
    }

    private static FileChannel temporary() throws IOException {
        try {
            return FileChannel.open(
                    Files.createTempFile("concord-", ".input"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw notCopied(e);
        }
    }

    private static IOException notCopied(IOException cause) {
        return new IOException(
                "a pipe needs a temporary copy in " + System.getProperty("java.io.tmpdir")
                        + ", which cannot be written (" + cause.getMessage() + "); name a regular file instead",
                cause);
    }

    void close() {
        try {
            if (file != null) {
                file.close();
            }
            if (pipe != null) {
                pipe.close();
            }
        } catch (IOException e) {
            // Both were only read, and the system frees them when the command ends.
        }
    }

    /** Reads the copy, and then continues with the pipe. */
    private static final class Reading extends InputStream {
        private final InputStream pipe;
        private final FileChannel file;
        private long position;

        Reading(InputStream pipe, FileChannel file) {
            this.pipe = pipe;
            this.file = file;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = position < file.position()
                    ? file.read(ByteBuffer.wrap(bytes, offset, length), position)
                    : copy(bytes, offset, length);
            position += Math.max(0, count);
            return count;
        }

        private int copy(byte[] bytes, int offset, int length) throws IOException {
            int count = pipe.read(bytes, offset, length);
            var read = ByteBuffer.wrap(bytes, offset, Math.max(0, count));
            try {
                while (read.hasRemaining()) {
                    file.write(read);
                }
            } catch (IOException e) {
                throw notCopied(e);
            }
            return count;
        }
    }
}
