package io.concord.cache.codec.serial;

import io.concord.cache.codec.filter.CheckedOutput;
import java.io.ByteArrayOutputStream;
import javax.cache.CacheException;

/**
 * A buffer with a size limit. A write beyond the limit throws an unchecked exception, for the same reason as in {@link
 * CheckedOutput}.
 */
final class BoundedBytes extends ByteArrayOutputStream {
    private final int bytesMax;
    private final String refusal;

    /** @param refusal the message at the limit: what is too long, and what to do */
    BoundedBytes(int bytesMax, String refusal) {
        this.bytesMax = bytesMax;
        this.refusal = refusal;
    }

    @Override
    public synchronized void write(int b) {
        require(1);
        super.write(b);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        require(length);
        super.write(bytes, offset, length);
    }

    private void require(int more) {
        if (more > bytesMax - count) {
            throw new CacheException(refusal);
        }
    }
}
