package io.concord.server.service;

import java.time.Clock;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The services for {@link Caller#WARM_UP}. They run the same code as those of the cluster, but share no data with them. */
public final class ScratchStore {
    private static final int BYTES_MAX = 65_536;
    private static final int OPERATIONS_MAX = 16;

    private final StoreService store;
    private final BatchService batches;

    /**
     * @param roundTrip precedes each write and each linearizable read, in order to exercise the connections to other members. It
     *     must not write to the cluster's log
     */
    public ScratchStore(Function<Deadline, CompletionStage<?>> roundTrip) {
        var log = new ScratchLog(roundTrip);
        this.store = new StoreService(
                log,
                Clock.systemUTC(),
                new StoreLimits(BYTES_MAX, OPERATIONS_MAX, BYTES_MAX),
                new MemoryGuard(() -> 0, () -> Long.MAX_VALUE));
        this.batches = new BatchService(log, store, new BatchLimits(OPERATIONS_MAX, BYTES_MAX));
    }

    /** Returns the service for this caller: {@code real}, unless the caller is the warm-up. */
    public StoreService insteadOf(StoreService real, Caller caller) {
        return caller.isWarmUp() ? store : real;
    }

    /** Returns the service for this caller: {@code real}, unless the caller is the warm-up. */
    public BatchService insteadOf(BatchService real, Caller caller) {
        return caller.isWarmUp() ? batches : real;
    }
}
