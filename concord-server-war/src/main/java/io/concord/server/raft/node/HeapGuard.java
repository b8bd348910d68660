package io.concord.server.raft.node;

import io.concord.raft.storage.DurableStorage;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.NodeStartException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * Stops the loading of stored data shortly before the heap is full, and says how much heap the data needs. Catching the
 * {@link OutOfMemoryError} would be too late: it can hit other applications in the server, and the image's JVM exits on it.
 *
 * <p>While data is loaded, the guard holds a reserve by a soft reference. The JVM releases the reserve before it runs out of
 * memory, so a missing reserve shows a full heap without a guess about the data. For one thread at a time.
 */
final class HeapGuard {
    private static final int RESERVE_BLOCKS = 256;
    private static final int RESERVE_BLOCK_BYTES = 64 << 10;
    private static final long RESERVE_BYTES = (long) RESERVE_BLOCKS * RESERVE_BLOCK_BYTES;

    /** Bytes of heap for one stored byte, at most. Limits the estimate if the heap was nearly full without the data. */
    private static final int GROWTH_MAX = 16;

    /** The advice is a multiple of the heap of an empty server. */
    private static final long STEP_MEGABYTES = 256;

    /** Work that moves stored data into the heap. */
    interface Loading<E extends Exception> {
        void run() throws E;
    }

    private final NodeConfig config;
    private final DurableStorage storage;
    private @Nullable SoftReference<byte[][]> reserve;
    private long loadedBytes;

    HeapGuard(NodeConfig config, DurableStorage storage) {
        this.config = config;
        this.storage = storage;
    }

    /**
     * Runs work that reports its progress by {@link #loaded} or reads from {@link #counting}.
     *
     * @throws NodeStartException if the heap is too small
     */
    <E extends Exception> void during(Loading<E> loading) throws E {
        try {
            reserve = newReserve();
            loading.run();
        } catch (OutOfMemoryError e) {
            // One step needed more than the reserve.
            throw tooSmall();
        } finally {
            reserve = null;
        }
    }

    /** Returns a stream that reports the bytes of a snapshot, which replaces all data loaded before. */
    InputStream counting(InputStream snapshot) {
        loadedBytes = 0;
        return new FilterInputStream(snapshot) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                var count = super.read(into, offset, length);
                loaded(Math.max(0, count));
                return count;
            }
        };
    }

    /** Counts stored bytes that are now in the heap. Does nothing outside of {@link #during}. */
    void loaded(int bytes) {
        if (reserve == null) {
            return;
        }
        loadedBytes += bytes;
        if (reserve.get() == null) {
            // A collector may also release the reserve without need.
            if (isNearlyFull()) {
                throw tooSmall();
            }
            reserve = newReserve();
        }
    }

    private static SoftReference<byte[][]> newReserve() {
        return new SoftReference<>(new byte[RESERVE_BLOCKS][RESERVE_BLOCK_BYTES]);
    }

    /** Allows a tenth of the heap for space that counts as free, but that the collector cannot fill. */
    private static boolean isNearlyFull() {
        var jvm = Runtime.getRuntime();
        var freeBytes = jvm.maxMemory() - jvm.totalMemory() + jvm.freeMemory();
        return freeBytes < 2 * RESERVE_BYTES + jvm.maxMemory() / 10;
    }

    /** Estimates the need from the part of the data that has filled the heap. The advice leaves room for requests. */
    private NodeStartException tooSmall() {
        var heapBytes = Runtime.getRuntime().maxMemory();
        var storedBytes = Math.max(loadedBytes, storedBytes());
        var dataBytes = Math.min(
                (double) heapBytes * storedBytes / Math.max(1, loadedBytes),
                heapBytes + (double) GROWTH_MAX * storedBytes);
        var neededMegabytes = dataBytes * 100 / config.limits().heapPercentMax() / (1 << 20);
        var advice = STEP_MEGABYTES * (long) Math.ceil(neededMegabytes / STEP_MEGABYTES);
        return new NodeStartException("the heap of " + (heapBytes >> 20) + " MB is too small for the data in "
                + config.dataDir() + ": it was full after " + (loadedBytes >> 20) + " of " + (storedBytes >> 20)
                + " MB on disk. This node needs a heap of about " + advice + " MB. Start it with -Xmx" + advice
                + "m, for example in JVM_ARGS; in a container, raise the memory limit. The data is intact");
    }

    /** Returns the size of the snapshot and of the log after it, taking all entries of the log to be of one size. */
    private long storedBytes() {
        if (storage.snapshot() == null) {
            return storage.logBytes();
        }
        try (var snapshot = storage.openSnapshot()) {
            var entryBytes = storage.logBytes() / Math.max(1, storage.lastIndex() - storage.firstIndex() + 1);
            return snapshot.totalBytes()
                    + entryBytes * (storage.lastIndex() - snapshot.mark().index());
        }
    }
}
