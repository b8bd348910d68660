package io.concord.cache.local.sending;

import io.concord.cache.backend.Backend.Put;
import io.concord.cache.local.values.LeasedValues;
import io.concord.core.operation.Invalidated.Slot;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * An eviction that this instance sends to the others through the leader, without the Raft log. For a put, it also checks that no other
 * change has come first.
 */
public final class OwnChange {
    final LeasedValues cache;

    /** The fingerprints for the other instances; empty for all keys. */
    final List<Integer> names;

    final Check check;

    private final LongConsumer onApplied;

    /** Completes with false if the eviction must go through the log instead. */
    public final CompletableFuture<Boolean> wasRelayed = new CompletableFuture<>();

    /** The tick of the eviction in this instance, or {@link Put#CHANGED}. */
    private volatile long stamp;

    /**
     * The condition of a put.
     *
     * @param since none of the fingerprints may have changed after this stamp
     * @param isStrict whether the result must include each change that has reached the leader before this one
     * @param digest of the value, if other instances may keep an equal one
     * @param outlasted the digest of other puts that do not count as changes
     */
    // Justification: checks are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Check(int[] fingerprints, long since, boolean isStrict, long digest, long outlasted) {
        public static final Check NONE = new Check(new int[0], Put.ANY_TIME, false, Slot.NO_DIGEST, Slot.NO_DIGEST);
    }

    /** @param onApplied gets the {@link #stamp} before the other instances confirm the notice */
    public OwnChange(LeasedValues cache, List<Integer> names, Check check, LongConsumer onApplied) {
        this.onApplied = onApplied;
        this.cache = cache;
        this.names = names;
        this.check = check;
    }

    /** Call it before the cache records this change. */
    void takeStamp(long tick) {
        stamp = check.since() != Put.ANY_TIME && cache.refuses(check.fingerprints(), check.since(), check.outlasted())
                ? Put.CHANGED
                : tick;
    }

    /** Returns whether this is a put that has passed its check. Call it after {@link #takeStamp}. */
    boolean storesValue() {
        return check.fingerprints().length > 0 && stamp != Put.CHANGED;
    }

    /** Call it without a lock, once this instance has applied the whole notice. */
    void applied() {
        onApplied.accept(stamp);
    }

    public long stamp() {
        return check.isStrict() && cache.isChangedSince(check.fingerprints(), stamp, check.outlasted())
                ? Put.CHANGED
                : stamp;
    }
}
