package io.concord.cache;

import io.concord.cache.RunningLoads.Load;
import io.concord.cache.RunningLoads.Loaded;
import io.concord.cache.backend.Backend;
import io.concord.cache.backend.Backend.EntrySlot;
import io.concord.cache.backend.Backend.LoadOwner;
import io.concord.jcache.api.UnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One call's read of one key. After a miss, it decides whether the call loads or waits. Its steps run one after the other. */
final class KeyRead {
    /** The age at which a load of this instance counts as hung. */
    private static final long HUNG_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The claim can pass to a newer load of another instance, so a bulk read asks again this often. */
    private static final long ASK_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After two loads that have left no entry, the value is probably too large. Its callers then do not wait for each other. */
    private static final int JOINS_MAX = 2;

    private static final CompletionStage<Optional<Object>> NO_VALUE =
            CompletableFuture.completedFuture(Optional.empty());
    private static final Wait READ_AGAIN = new Wait(() -> NO_VALUE);

    final EntrySlot slot;
    final Claim claim;

    private final Object key;
    private final RunningLoads running;
    private final TransactionalCall origin;
    private final CacheState state;
    private final Backend store;
    private final Waiting waiting;
    private final long beganAt;
    private boolean askedAgain;
    private int joins;
    private long waitNanos = Long.MAX_VALUE;
    private long limitedSinceNanos;

    /** How a call waits for the loads of other callers. */
    enum Waiting {
        NEVER,
        FOR_ONE_KEY,
        /** The call loads each key that the cluster leaves to it, so it holds no claim while it waits. */
        IN_BULK
    }

    /** The step after a miss. */
    sealed interface Next {}

    /** The call runs its loader, and must end the load. */
    record Run(Load load) implements Next {}

    /** @param value completes with the value of another caller's load, or empty if the call must read again */
    record Wait(Supplier<CompletionStage<Optional<Object>>> value) implements Next {}

    KeyRead(RunningLoads running, TransactionalCall origin, EntrySlot slot, Waiting waiting) {
        this.running = running;
        this.origin = origin;
        this.state = origin.cache();
        this.store = state.store;
        this.slot = slot;
        this.key = slot.loadKey();
        this.claim = new Claim(state, slot);
        this.waiting = waiting;
        this.beganAt = running.clock.get();
    }

    /** Lets the call load itself after it has waited this long for other callers. */
    KeyRead waitingAtMost(long nanos) {
        waitNanos = nanos;
        limitedSinceNanos = store.nanoTime();
        return this;
    }

    private long waitNanosLeft() {
        return waitNanos - (store.nanoTime() - limitedSinceNanos);
    }

    /** Returns whether a loader asks for its own key. It would wait for itself. */
    boolean isRecursive() {
        var other = running.byKey.get(key);
        return other != null && other.thread == Thread.currentThread();
    }

    /** Call it on the caller's executor. */
    Next afterMiss(LoadOwner owner) {
        if (!slot.isAwaited()) {
            throw new UnavailableException("the calling thread was interrupted; nothing was loaded", null);
        }
        var other = running.byKey.get(key);
        var wait = mayWait(owner) ? waitFor(other, owner) : null;
        if (wait != null) {
            return wait;
        }
        var mine = running.new Load(key, origin);
        var isFirst = other == null
                ? running.byKey.computeIfAbsent(key, free -> isLoadedSince(owner) ? null : mine) == mine
                : running.byKey.replace(key, other, mine);
        if (isFirst) {
            return new Run(mine);
        }
        return isLoadedSince(owner) ? READ_AGAIN : afterMiss(owner);
    }

    private boolean mayWait(LoadOwner owner) {
        return switch (waiting) {
            case NEVER -> false;
            case FOR_ONE_KEY -> waitNanosLeft() > 0;
            case IN_BULK ->
                (owner == LoadOwner.OTHER_CALLER || owner == LoadOwner.EACH_INSTANCE)
                        && joins < JOINS_MAX
                        && !isRecursive();
        };
    }

    private @Nullable Wait waitFor(@Nullable Load other, LoadOwner owner) {
        if (other != null && isWorthWaiting(other, owner)) {
            return join(other, owner);
        }
        // A caller of this instance can have the claim before its load is known.
        boolean isBulk = waiting == Waiting.IN_BULK;
        if (owner == LoadOwner.OTHER_CALLER && (claim.isWorthWaiting() || (isBulk && !claim.hasWaited()))) {
            return new Wait(() -> claim.pause().thenCompose(over -> NO_VALUE));
        }
        if ((owner == LoadOwner.UNDECIDED || owner == LoadOwner.OTHER_CALLER)
                && !isBulk
                && !askedAgain
                && running.clock.get() != beganAt) {
            // A load of this instance may have ended since the read.
            askedAgain = true;
            return READ_AGAIN;
        }
        return null;
    }

    private boolean isLoadedSince(LoadOwner owner) {
        return owner == LoadOwner.EACH_INSTANCE && slot.isInMemory();
    }

    /** If the cluster gives away the claim of a young load, the key has changed, and that load's value is stale. */
    private boolean isWorthWaiting(Load load, LoadOwner owner) {
        var outdated = switch (owner) {
            case THIS_CALLER -> load.ageNanos() < Claim.NANOS && load.stamp < store.stamp();
            case EACH_INSTANCE -> slot.isInvalidatedSince(load.stamp) && state.has(Safeguard.SHARE_ONLY_CURRENT);
            case OFFLINE -> slot.loadsAtOnce() && !store.servesStale();
            default -> false;
        };
        return !(outdated && load.beganAt <= beganAt) && load.ageNanos() < HUNG_NANOS;
    }

    private Wait join(Load load, LoadOwner owner) {
        boolean isUnchanged = store.stamp() == load.stamp && owner != LoadOwner.OFFLINE;
        boolean isRemote = waiting == Waiting.IN_BULK && owner == LoadOwner.OTHER_CALLER;
        // The key may have got a value since that load began, so its NoValue may be stale.
        boolean ignoresResult = isRemote && !isUnchanged && load.beganAt <= beganAt;
        return new Wait(() -> store.endsWithin(load.result, isRemote ? ASK_AGAIN_NANOS : patienceFor(load))
                .thenCompose(ended -> {
                    joins += ended ? 1 : 0;
                    return !ended || ignoresResult
                            ? NO_VALUE
                            : load.result.thenApply(result -> Optional.ofNullable(result.value())
                                    .filter(value -> isUnchanged || isCurrent(value, result, load, owner)));
                }));
    }

    private long patienceFor(Load load) {
        long untilHung = HUNG_NANOS - load.ageNanos();
        return waiting == Waiting.FOR_ONE_KEY ? Math.min(untilHung, waitNanosLeft()) : untilHung;
    }

    /** A local cache can store a value before it learns of the invalidation, so storing proves nothing there. */
    private boolean isCurrent(Object value, Loaded result, Load load, LoadOwner owner) {
        boolean isUnproven = owner == LoadOwner.OFFLINE || owner == LoadOwner.EACH_INSTANCE;
        // The key was valid when this call joined. Only the value tells its tags.
        return (owner == LoadOwner.EACH_INSTANCE && !hasTags(value))
                || beganAt < (isUnproven ? load.beganAt : result.currentAt())
                || !state.has(Safeguard.SHARE_ONLY_CURRENT);
    }

    private boolean hasTags(Object value) {
        try {
            return !state.policy.tags(slot.key(), value).isEmpty();
        } catch (RuntimeException reportedByTheFill) {
            return true;
        }
    }

    /** Stores the value of this call's load. Completes with the cache's value if another one was first. */
    CompletionStage<Loaded> fill(Load load, Object value) {
        // Without stamps, only this lock orders the write before the eviction that overtakes it.
        synchronized (load) {
            if (load.overtaken && load.stamp == 0) {
                return CompletableFuture.completedFuture(new Loaded(value, load.beganAt));
            }
            long sentAt = running.clock.incrementAndGet();
            var trusted = state.isSettled(slot.scope());
            return origin.awaitedFill(slot, value, load.missStamp).thenApply(filled -> {
                claim.filled(filled);
                return new Loaded(
                        trusted && filled.existing() != null ? filled.existing() : value,
                        trusted && filled.stored() ? sentAt : load.beganAt);
            });
        }
    }
}
