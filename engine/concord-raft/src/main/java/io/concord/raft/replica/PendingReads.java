package io.concord.raft.replica;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * Reads that wait for the index that they must have applied. Questions and answers can get lost, so each one is repeated until
 * the caller gives up by completing the future.
 */
final class PendingReads {
    private final Map<Long, CompletableFuture<Long>> byId = new HashMap<>();
    private long lastId;

    /** @param firstId different in each run of this member, so that an answer for an earlier run is not taken for a new one */
    PendingReads(long firstId) {
        this.lastId = firstId;
    }

    void add(CompletableFuture<Long> index, LongConsumer ask) {
        lastId++;
        byId.put(lastId, index);
        ask.accept(lastId);
    }

    void ready(long id, long index) {
        var reader = byId.remove(id);
        if (reader != null) {
            reader.complete(index);
        }
    }

    /** Asks again for the reads that still wait. */
    void askAgain(LongConsumer ask) {
        byId.values().removeIf(CompletableFuture::isDone);
        byId.keySet().forEach(ask::accept);
    }
}
