package io.concord.core;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.function.Consumer;
import org.assertj.core.api.Assertions;

/** Cuts and damages bytes in every way, and limits the memory that a decoder may allocate for them. */
public final class Corruption {
    private static final long ALLOCATED_BYTES_MAX = 1024 * 1024;

    /** Additional limit for each input byte: the smallest fields become objects, and the result is encoded again. */
    private static final long ALLOCATED_BYTES_EACH_MAX = 200;

    private Corruption() {}

    public static void cutEverywhere(byte[] whole, Consumer<byte[]> check) {
        for (int length = 0; length < whole.length; length++) {
            checkBounded(Arrays.copyOf(whole, length), check);
        }
    }

    /** Changes each byte to every other value. That is 255 variants a byte, so only long tests use it. */
    public static void damageEveryByte(byte[] whole, Consumer<byte[]> check) {
        for (int i = 0; i < whole.length; i++) {
            for (int change = 1; change < 256; change++) {
                byte[] damaged = whole.clone();
                damaged[i] = (byte) (damaged[i] ^ change);
                checkBounded(damaged, check);
            }
        }
    }

    public static void flipEveryBit(byte[] whole, Consumer<byte[]> check) {
        for (int bit = 0; bit < whole.length * Byte.SIZE; bit++) {
            byte[] damaged = whole.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            checkBounded(damaged, check);
        }
    }

    /** Flips one bit in each byte, a different one from byte to byte. */
    public static void flipOneBitOfEveryByte(byte[] whole, Consumer<byte[]> check) {
        for (int i = 0; i < whole.length; i++) {
            byte[] damaged = whole.clone();
            damaged[i] ^= (byte) (1 << i % Byte.SIZE);
            checkBounded(damaged, check);
        }
    }

    public static void checkBounded(byte[] bytes, Consumer<byte[]> check) {
        long max = ALLOCATED_BYTES_MAX + ALLOCATED_BYTES_EACH_MAX * bytes.length;
        if (allocatedBy(bytes, check) >= max) {
            // The first call may load classes, whose memory does not count.
            Assertions.assertThat(allocatedBy(bytes, check))
                    .as("allocated for %d bytes", bytes.length)
                    .isLessThan(max);
        }
    }

    private static long allocatedBy(byte[] bytes, Consumer<byte[]> check) {
        long before = allocatedBytes();
        check.accept(bytes);
        return allocatedBytes() - before;
    }

    private static long allocatedBytes() {
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        return threads.getCurrentThreadAllocatedBytes();
    }
}
