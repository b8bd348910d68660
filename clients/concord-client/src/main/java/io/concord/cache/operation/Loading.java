package io.concord.cache.operation;

import io.concord.cache.store.Stages;
import io.concord.core.model.Key;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.jcache.api.RefusedException;
import io.concord.spi.Failures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.cache.integration.CacheLoaderException;
import org.jspecify.annotations.Nullable;

/**
 * The loads of one read-through call. A claim in the cluster chooses one caller for each missing key, and the other callers then read
 * its entry. A change of the key ends the claim, so a later caller does not wait for a stale value.
 *
 * <p>A call holds no claim while it waits, and calls by a loader, processor or writer never wait. So loaders cannot deadlock.
 */
final class Loading<K, V> {
    private static final int CLAIM_MILLIS = 10_000;
    private static final long WAIT_MILLIS_MAX = 15_000;
    private static final long POLL_MILLIS_MAX = 100;

    /** Justification of the static state: the loaders of two caches can call each other. */
    private static final ThreadLocal<@Nullable Boolean> IN_LOADER = new ThreadLocal<>();

    /** The loads of a cache in this instance. Their callers share the outcomes that leave no entry. Thread-safe. */
    static final class UnderWay {
        private static final int UNSTORED_MAX = 1_024;

        private final Map<Key, Load> loads = new ConcurrentHashMap<>();

        /** The keys whose last load has left no entry. Waiting for another instance's load of them is probably in vain. */
        private final Set<Key> unstored = ConcurrentHashMap.newKeySet();

        private void note(Key name, boolean isStored) {
            if (unstored.size() >= UNSTORED_MAX) {
                unstored.clear();
            }
            if (isStored) {
                unstored.remove(name);
            } else {
                unstored.add(name);
            }
        }
    }

    /** @param isEmpty completes with whether the loader has no value for the key, or fails as the loader has failed for it */
    private record Load(long stamp, long beganNanos, CompletableFuture<Boolean> isEmpty) {}

    /** One key of the call. */
    private final class Wanted {
        final K key;
        final Key name;
        EntryState<V> state = EntryState.absent();
        boolean isAsked;
        boolean isClaimed;
        boolean mayLoad;
        boolean isDone;
        boolean hasPolled;
        int waits;

        Wanted(K key, Key name) {
            this.key = key;
            this.name = name;
        }
    }

    private final Call<K, V> call;
    private final Function<Set<K>, Map<K, V>> loader;
    private final UnderWay underWay;
    private final boolean mayWait;
    private final long id = ThreadLocalRandom.current().nextLong();
    private final long beganNanos = System.nanoTime();
    private final AtomicLong revision = new AtomicLong();

    /** Call this on the caller's thread. */
    Loading(Call<K, V> call, Function<Set<K>, Map<K, V>> loader) {
        this.call = call;
        this.loader = loader;
        this.underWay = call.wiring().state().loads;
        this.mayWait = IN_LOADER.get() == null && !call.wiring().lanes().isBusy();
    }

    /** Completes with the stored or loaded entry of each key. */
    CompletionStage<Map<K, EntryState<V>>> read(Map<K, Key> names) {
        var all = names.entrySet().stream()
                .map(name -> new Wanted(name.getKey(), name.getValue()))
                .toList();
        return call.onceNotified(Pipeline.each(all, this::firstRead)
                .thenCompose(read -> {
                    var missing = open(all);
                    call.wiring().statistics().gets(all.size() - missing.size(), missing.size(), beganNanos);
                    return resolve(missing);
                })
                .whenComplete((done, failure) -> Pipeline.each(all, this::release))
                .thenApply(done -> {
                    var entries = new HashMap<K, EntryState<V>>();
                    all.forEach(wanted -> entries.put(wanted.key, wanted.state));
                    return new OperationResult<Map<K, EntryState<V>>>(entries, revision.get());
                }));
    }

    private List<Wanted> open(List<Wanted> keys) {
        return keys.stream().filter(wanted -> !wanted.isDone).toList();
    }

    /** The claim is the only request, unless a read does more than ask the cluster. */
    private CompletionStage<Void> firstRead(Wanted wanted) {
        var reads = new Reads<>(call);
        return call.stamp() != 0 && call.wiring().store().near().isOff() && reads.keepsTimeToLive()
                ? claim(wanted)
                : reads.readUncounted(wanted.key, wanted.name).thenAccept(state -> found(wanted, state));
    }

    private void found(Wanted wanted, EntryState<V> state) {
        wanted.state = state;
        wanted.isDone = state.isPresent();
    }

    private CompletionStage<Void> claim(Wanted wanted) {
        wanted.isAsked = true;
        wanted.mayLoad = true;
        if (call.stamp() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        return call.access()
                .claim(wanted.name, id, CLAIM_MILLIS)
                .thenAccept(answer -> {
                    found(wanted, answer.orElseGet(EntryState::absent));
                    wanted.mayLoad = answer.isPresent();
                    wanted.isClaimed = answer.isPresent() && wanted.state.revision() == 0;
                    if (wanted.isDone) {
                        call.wiring().store().near().invalidate(wanted.name);
                    }
                })
                .exceptionallyCompose(failure -> Failures.cause(failure) instanceof RefusedException
                        ? call.access().read(wanted.name).thenAccept(state -> found(wanted, state))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletionStage<Boolean> release(Wanted wanted) {
        if (!wanted.isClaimed) {
            return Stages.DONE;
        }
        wanted.isClaimed = false;
        var store = call.wiring().store();
        return store.connection()
                .read(new BatchOperation.Claim(store.at(wanted.name), id, 0))
                .thenApply(reply -> true);
    }

    private CompletionStage<Boolean> resolve(List<Wanted> keys) {
        if (keys.isEmpty()) {
            return Stages.DONE;
        }
        return Pipeline.each(keys.stream().filter(wanted -> !wanted.isAsked).toList(), this::claim)
                .thenCompose(asked -> call.first(
                        () -> load(open(keys).stream().filter(this::loadsItself).toList())))
                .thenCompose(loaded -> open(keys).isEmpty()
                        ? Stages.DONE
                        : Stages.all(open(keys), this::await)
                                .whenCompleteAsync((over, failure) -> {}, call.where())
                                .thenCompose(over -> resolve(open(keys))));
    }

    /** After two loads that have left no entry, the value is probably too large. Its callers then do not wait for each other. */
    private boolean loadsItself(Wanted wanted) {
        return wanted.mayLoad
                || !mayWait
                || wanted.waits >= 2
                || waitMillisLeft() <= 0
                || (underWay.unstored.contains(wanted.name)
                        && wanted.hasPolled
                        && !underWay.loads.containsKey(wanted.name));
    }

    private long waitMillisLeft() {
        return WAIT_MILLIS_MAX - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
    }

    private CompletionStage<?> await(Wanted wanted) {
        wanted.isAsked = false;
        var other = underWay.loads.get(wanted.name);
        wanted.hasPolled = other == null;
        if (other == null) {
            return Pauses.ofPoll(beganNanos, POLL_MILLIS_MAX);
        }
        boolean isCurrent = other.stamp() == call.stamp() || other.beganNanos() - beganNanos > 0;
        // The claim may belong to a newer load of another instance, so the caller also asks again now and then.
        return CompletableFuture.anyOf(other.isEmpty(), Pauses.of(10 * POLL_MILLIS_MAX))
                .handle((over, failure) -> {
                    if (other.isEmpty().isDone()) {
                        wanted.waits++;
                        wanted.isDone = isCurrent && other.isEmpty().join();
                    }
                    return true;
                });
    }

    private CompletionStage<?> run(List<Wanted> keys, long stamp) {
        var values = callLoader(keys.stream().map(wanted -> wanted.key).collect(Collectors.toSet()));
        return Pipeline.each(keys, wanted -> {
            var value = values.get(wanted.key);
            return value == null
                    ? Stages.DONE
                    : new Reads<>(call)
                            .keepIfRoom(wanted.key, wanted.state, value, stamp)
                            .thenApply(kept -> {
                                wanted.state = kept.result();
                                wanted.isClaimed &= kept.revision() == 0;
                                revision.accumulateAndGet(kept.revision(), Math::max);
                                return true;
                            });
        });
    }

    private CompletionStage<Boolean> load(List<Wanted> keys) {
        if (keys.isEmpty()) {
            return Stages.DONE;
        }
        long stamp = call.stamp();
        var loads = new HashMap<Wanted, Load>();
        keys.forEach(wanted -> loads.put(wanted, new Load(stamp, System.nanoTime(), new CompletableFuture<>())));
        loads.forEach((wanted, load) -> underWay.loads.put(wanted.name, load));
        return Stages.DONE
                .thenCompose(now -> run(keys, stamp).thenApply(stored -> true))
                .whenComplete((stored, failure) -> {
                    Pipeline.each(keys, this::release);
                    loads.forEach((wanted, load) -> {
                        wanted.isDone = true;
                        underWay.note(wanted.name, wanted.state.knownRevision() != 0);
                        underWay.loads.remove(wanted.name, load);
                        if (failure != null && keys.size() == 1 && concernsOtherCallers(failure)) {
                            load.isEmpty().completeExceptionally(failure);
                        } else {
                            load.isEmpty().complete(failure == null && !wanted.state.isPresent());
                        }
                    });
                });
    }

    private static boolean concernsOtherCallers(Throwable failure) {
        return Failures.cause(failure) instanceof CacheLoaderException
                && !Thread.currentThread().isInterrupted();
    }

    private Map<K, V> callLoader(Set<K> keys) {
        var outer = IN_LOADER.get();
        IN_LOADER.set(true);
        try {
            return loader.apply(keys);
        } finally {
            if (outer == null) {
                IN_LOADER.remove();
            }
        }
    }
}
