package io.concord.cache;

import io.concord.cache.store.ResultStore;
import io.concord.cache.store.ResultStore.EntrySlot;
import io.concord.cache.store.ResultStore.LoadOwner;
import io.concord.cache.store.ResultStore.ReadResult;
import io.concord.cache.store.Scope;
import io.concord.cache.store.Stages;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.UnavailableException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one caller load a missing value for all. A claim in the cluster chooses the caller. Callers of the same instance wait for
 * its load, and those of other instances poll. Without claims, each instance loads once.
 */
public final class SharedLoads {
    private static final int CLAIM_MILLIS = 10_000;
    private static final long CLAIM_NANOS = TimeUnit.MILLISECONDS.toNanos(CLAIM_MILLIS);

    /** The longest wait for other instances, which may take the claim one after the other. */
    private static final long REMOTE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The age at which a load of this instance counts as hung. */
    private static final long LOCAL_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long POLL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long POLL_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private final ResultStore store;
    private final ResultState state;
    private final Map<Object, Load> underWay = new ConcurrentHashMap<>();

    /** Advances when a load begins, is sent and ends. It orders these events and the beginnings of calls. */
    private final AtomicLong clock = new AtomicLong();

    /** @param currentAt the value is right for all calls that began before this time of the clock */
    private record Loaded(Object value, long currentAt) {}

    /** One run of a loader. */
    private final class Load {
        final long missStamp = store.stamp();
        final long stamp;

        /** Precedes all calls if the data can be older than the load. */
        final long beganAt;

        final long beganNanos = store.nanoTime();
        final CompletableFuture<Loaded> result = new CompletableFuture<>();
        volatile @Nullable Thread thread;
        boolean overtaken;

        Load(ResultCall origin) {
            stamp = origin.aged(missStamp);
            long now = clock.incrementAndGet();
            beganAt = origin.call().oldestData().isPresent() ? -1 : now;
        }

        long ageNanos() {
            return store.nanoTime() - beganNanos;
        }
    }

    public SharedLoads(ResultState state) {
        this.store = state.store;
        this.state = state;
        state.changeListener = this::overtake;
    }

    /** Call this on the caller's thread. A key that its transaction has changed shares no load. */
    public CompletionStage<Object> readOrLoad(
            CallContext context, EntrySlot slot, Supplier<CompletionStage<Object>> loader) {
        long since = System.nanoTime();
        var origin = ResultCall.fixed(state, context);
        var own = origin.ownState(slot);
        return origin.readOwn(own, slot).thenCompose(value -> {
            if (value == null && !own.isChanged()) {
                var call = new Call(slot, loader, origin);
                return call.ask().whenComplete((loaded, failure) -> call.end(failure == null));
            }
            store.count(value != null, since);
            long stamp = store.stamp();
            return value != null
                    ? CompletableFuture.completedFuture(value)
                    : Stages.DONE
                            .thenComposeAsync(now -> loader.get(), slot.caller())
                            .thenCompose(loaded ->
                                    origin.awaitedFill(slot, loaded, stamp).thenApply(kept -> loaded));
        });
    }

    /**
     * Loads a local value on this thread. That saves the stages of {@link #readOrLoad}, which take most of its time.
     * Returns null if another caller loads the key, or has just loaded it.
     */
    @Nullable Object loadAlone(CallContext context, EntrySlot slot, Supplier<Object> loader) {
        var origin = ResultCall.fixed(state, context);
        var load = new Load(origin);
        load.thread = Thread.currentThread();
        var identity = slot.identity();
        if (underWay.computeIfAbsent(identity, free -> slot.isInMemory() ? null : load) != load) {
            return null;
        }
        Object value;
        try {
            value = loader.get();
            origin.awaitedFill(slot, value, load.missStamp);
        } catch (Throwable e) {
            end(identity, load).completeExceptionally(e);
            throw e;
        }
        end(identity, load).complete(new Loaded(value, load.beganAt));
        return value;
    }

    private CompletableFuture<Loaded> end(Object identity, Load load) {
        store.count(false, load.beganNanos);
        clock.incrementAndGet();
        underWay.remove(identity, load);
        return load.result;
    }

    /** Keeps the loads under way from storing their values, and later calls from joining them. */
    private void overtake(Scope scope) {
        for (var entry : scope instanceof Scope.One one ? identities(one) : underWay.keySet()) {
            var load = underWay.remove(entry);
            if (load != null) {
                synchronized (load) {
                    load.overtaken = true;
                }
            }
        }
    }

    private static Set<Object> identities(Scope.One scope) {
        var local = scope.local();
        return local == null ? Set.of(scope) : Set.of(scope, local);
    }

    /** One call of a cached method. Its steps run one after the other. */
    private final class Call {
        private final EntrySlot slot;
        private final Supplier<CompletionStage<Object>> loader;
        private final ResultCall origin;
        private final long id = ThreadLocalRandom.current().nextLong();
        private final long beganAt = clock.get();
        private final long sinceNanos = System.nanoTime();
        private long waitedNanos;
        private boolean askedAgain;
        private boolean wasUnanswered;
        private boolean claimed;
        private boolean loaded;
        private boolean detached;

        Call(EntrySlot slot, Supplier<CompletionStage<Object>> loader, ResultCall origin) {
            this.origin = origin;
            this.slot = slot;
            this.loader = loader;
        }

        /** After a miss, the caller's own step completes the stage. A nested stage would leave that to the thread of the answer. */
        CompletionStage<Object> ask() {
            var asked = read();
            Executor next = step -> {
                var readResult = asked.join();
                claimed = readResult.loadOwner() == LoadOwner.THIS_CALLER;
                wasUnanswered = readResult.loadOwner() == LoadOwner.OFFLINE;
                if (readResult.value() != null) {
                    step.run();
                } else {
                    slot.caller().execute(step);
                }
            };
            return asked.thenComposeAsync(
                    readResult -> readResult.value() != null
                            ? CompletableFuture.completedFuture(readResult.value())
                            : missed(readResult.loadOwner()),
                    next);
        }

        /** Waits in vain only once. Releases a claim that arrives after that, because other instances would wait for it. */
        private CompletableFuture<ReadResult> read() {
            if (wasUnanswered && state.availability.isClusterLate() && !store.isLeased()) {
                return CompletableFuture.completedFuture(state.skip(slot));
            }
            var granted = new CompletableFuture<Boolean>();
            var asked = state.read(
                    slot,
                    () -> claim().whenComplete((answer, failure) ->
                            granted.complete(failure == null && answer.loadOwner() == LoadOwner.THIS_CALLER)));
            granted.thenAcceptBoth(asked, (isGranted, used) -> {
                if (isGranted && used.loadOwner() != LoadOwner.THIS_CALLER) {
                    slot.release(id);
                }
            });
            return asked.toCompletableFuture();
        }

        private CompletionStage<ReadResult> claim() {
            return waitedNanos > 0 ? slot.claimAgain(id, CLAIM_MILLIS) : slot.claim(id, CLAIM_MILLIS);
        }

        private CompletionStage<Object> missed(LoadOwner loadOwner) {
            if (!slot.isAwaited()) {
                throw new UnavailableException("the calling thread was interrupted; nothing was loaded", null);
            }
            var other = underWay.get(slot.identity());
            if (other != null && other.thread == Thread.currentThread()) {
                // A loader that asks for its own key would wait for itself.
                loaded = true;
                return loader.get();
            }
            if (other != null && isWorthWaiting(other, loadOwner)) {
                return join(other, loadOwner);
            }
            // If the last value could not be stored, waiting for another instance is probably in vain.
            if (loadOwner == LoadOwner.OTHER_CALLER
                    && waitedNanos < REMOTE_WAIT_NANOS
                    && !state.unstored.contains(slot.scope())) {
                long pause = Math.min(POLL_NANOS_MAX, POLL_NANOS_MIN + waitedNanos / 4);
                waitedNanos += pause;
                return store.endsWithin(new CompletableFuture<>(), pause).thenCompose(over -> ask());
            }
            if ((loadOwner == LoadOwner.UNDECIDED || loadOwner == LoadOwner.OTHER_CALLER)
                    && !askedAgain
                    && clock.get() != beganAt) {
                // A load of this instance may have ended since the read.
                askedAgain = true;
                return ask();
            }
            var mine = new Load(origin);
            var first = other == null
                    ? underWay.computeIfAbsent(slot.identity(), free -> isLoadedSince(loadOwner) ? null : mine) == mine
                    : underWay.replace(slot.identity(), other, mine);
            if (first) {
                return run(mine);
            }
            return isLoadedSince(loadOwner) ? ask() : missed(loadOwner);
        }

        private boolean isLoadedSince(LoadOwner loadOwner) {
            return loadOwner == LoadOwner.EACH_INSTANCE && slot.isInMemory();
        }

        /** If the cluster gives away the claim of a young load, the key has changed, and that load's value is old. */
        private boolean isWorthWaiting(Load load, LoadOwner loadOwner) {
            var outdated = switch (loadOwner) {
                case THIS_CALLER -> load.ageNanos() < CLAIM_NANOS && load.stamp < store.stamp();
                case EACH_INSTANCE -> slot.isInvalidatedSince(load.stamp) && state.has(Safeguard.SHARE_ONLY_CURRENT);
                case OFFLINE -> slot.loadsAtOnce() && !store.servesStale();
                default -> false;
            };
            return !(outdated && load.beganAt <= beganAt) && load.ageNanos() < LOCAL_WAIT_NANOS;
        }

        /** A local cache can store a value before it learns of the invalidation, so storing proves nothing there. */
        private CompletionStage<Object> join(Load load, LoadOwner loadOwner) {
            var unchanged = store.stamp() == load.stamp && loadOwner != LoadOwner.OFFLINE;
            var unproven = loadOwner == LoadOwner.OFFLINE || loadOwner == LoadOwner.EACH_INSTANCE;
            return store.endsWithin(load.result, LOCAL_WAIT_NANOS - load.ageNanos())
                    .thenCompose(ended -> !ended
                            ? ask()
                            : load.result.thenCompose(result -> unchanged
                                            // The key was valid when this call joined. Only the value tells its tags.
                                            || (loadOwner == LoadOwner.EACH_INSTANCE && !hasTags(result.value()))
                                            || beganAt < (unproven ? load.beganAt : result.currentAt())
                                            || !state.has(Safeguard.SHARE_ONLY_CURRENT)
                                    ? CompletableFuture.completedFuture(result.value())
                                    : ask()));
        }

        private boolean hasTags(Object value) {
            try {
                return !state.policy.tags(slot.key(), value).isEmpty();
            } catch (RuntimeException reportedByTheFill) {
                return true;
            }
        }

        private CompletionStage<Object> run(Load load) {
            loaded = true;
            load.thread = Thread.currentThread();
            var loading = Stages.of(loader);
            load.thread = null;
            // Without the claim, another instance may store its value first, and the caller must get that one.
            var alone = claimed;
            var sent = loading.thenApply(value -> keep(load, value));
            sent.thenCompose(kept -> kept).handle((result, failure) -> {
                clock.incrementAndGet();
                release();
                underWay.remove(slot.identity(), load);
                return failure == null ? load.result.complete(result) : load.result.completeExceptionally(failure);
            });
            return sent.handle((kept, failure) -> failure == null && alone && state.detach(kept, load.stamp))
                    .thenCompose(early -> {
                        detached = early;
                        return early ? loading : load.result.thenApply(Loaded::value);
                    });
        }

        private CompletionStage<Loaded> keep(Load load, Object value) {
            // Without stamps, only this lock orders the write before the eviction that overtakes it.
            synchronized (load) {
                if (load.overtaken && load.stamp == 0) {
                    return CompletableFuture.completedFuture(new Loaded(value, load.beganAt));
                }
                long sentAt = clock.incrementAndGet();
                var trusted = state.isSettled(slot.scope());
                return origin.awaitedFill(slot, value, load.missStamp).thenApply(filled -> {
                    claimed &= !filled.stored();
                    return new Loaded(
                            trusted && filled.existing() != null ? filled.existing() : value,
                            trusted && filled.stored() ? sentAt : load.beganAt);
                });
            }
        }

        private void release() {
            if (claimed) {
                claimed = false;
                slot.release(id);
            }
        }

        void end(boolean succeeded) {
            store.count(succeeded && !loaded, sinceNanos);
            if (!detached) {
                release();
            }
        }
    }
}
