package io.concord.server.service;

import io.concord.core.state.KeyspaceView;
import io.concord.core.state.RetainedMemory;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Limits the memory that long-lived views of this node retain. At the limit, {@linkplain ViewStream streams} end, because a caller
 * sets their pace. Snapshots and digests always finish, so writes wait for them. An entry counts once for each view that retains
 * it. Thread-safe.
 */
public final class OpenViews {
    /** The heap that a server needs beside its state: for itself, requests and recent commits. */
    private static final long SERVER_BYTES = 128L << 20;

    private final long stateBytesMax;
    private final long reserveBytes;

    /** Each value ends its stream with a reason. */
    private final Map<RetainedMemory, Consumer<String>> streams = new HashMap<>();

    private final Set<RetainedMemory> frozen = new HashSet<>();
    private long roomBytes = Long.MAX_VALUE;
    private volatile boolean isNearlyFull;
    private volatile boolean isFull;

    /** Views may retain the part of {@code stateBytesMax} that the state leaves free, and {@code reserveBytes} more. */
    public OpenViews(long stateBytesMax, long reserveBytes) {
        this.stateBytesMax = stateBytesMax;
        this.reserveBytes = reserveBytes;
    }

    /** Takes a third of the spare heap as the reserve. The collector and other applications need the rest. */
    public static OpenViews inHeap(long heapBytes, int statePercentMax) {
        long stateBytes = heapBytes / 100 * statePercentMax;
        long spareBytes = heapBytes - stateBytes - SERVER_BYTES;
        return new OpenViews(
                Math.min(stateBytes, heapBytes - SERVER_BYTES),
                Math.max(stateBytes / 16, Math.min(stateBytes / 4, spareBytes / 3)));
    }

    /** Counts the view of a snapshot or digest until {@link #close}. */
    public synchronized void openFrozen(RetainedMemory view) {
        frozen.add(view);
    }

    synchronized void openStream(RetainedMemory view, Consumer<String> end) {
        streams.put(view, end);
    }

    public synchronized void close(RetainedMemory view) {
        streams.remove(view);
        frozen.remove(view);
        view.stop();
        publish();
    }

    /** Counts the changes up to the newest view, and ends the streams that retain most until the others fit. */
    public synchronized void update(KeyspaceView newest) {
        if (streams.isEmpty() && frozen.isEmpty()) {
            return;
        }
        streams.keySet().forEach(view -> view.update(newest));
        frozen.forEach(view -> view.update(newest));
        roomBytes = Math.max(0, stateBytesMax - newest.memoryBytes()) + reserveBytes;
        // Streams yield up to half of the room, so that a slow caller does not make writes wait for a snapshot.
        long streamBytesMax = Math.max(roomBytes / 2, roomBytes - 2 * bytesOf(frozen));
        while (bytesOf(streams.keySet()) > streamBytesMax) {
            var largest = Collections.max(streams.keySet(), Comparator.comparingLong(RetainedMemory::bytes));
            end(
                    largest,
                    "it retained " + largest.bytes() + " bytes of entries that were overwritten or removed"
                            + " since its start, and all streams together may retain " + streamBytesMax
                            + ". Retry over a faster connection or during fewer writes, or raise -Xmx");
        }
        publish();
    }

    /** Ends all streams and stops counting, because a snapshot from the leader needs the memory of the old state. */
    public synchronized void clear() {
        List.copyOf(streams.keySet())
                .forEach(view -> end(view, "this node loads a snapshot. Retry, or ask another node"));
        frozen.forEach(RetainedMemory::stop);
        frozen.clear();
        publish();
    }

    /** Returns whether new writes should wait for a snapshot or digest, so that {@link #isFull} seldom delays reads. */
    boolean isNearlyFull() {
        return isNearlyFull;
    }

    /** Returns whether this node must apply no command until a snapshot or digest has finished. */
    public boolean isFull() {
        return isFull;
    }

    private void end(RetainedMemory stream, String reason) {
        Objects.requireNonNull(streams.remove(stream)).accept(reason);
        stream.stop();
    }

    private void publish() {
        long frozenBytes = bytesOf(frozen);
        long leftBytes = roomBytes - bytesOf(streams.keySet());
        isNearlyFull = frozenBytes > leftBytes - leftBytes / 8;
        isFull = frozenBytes > leftBytes;
    }

    private static long bytesOf(Collection<RetainedMemory> views) {
        return views.stream().mapToLong(RetainedMemory::bytes).sum();
    }
}
