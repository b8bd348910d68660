package io.concord.spring;

import io.concord.cache.adapter.LoadingThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.NullValue;

/** The cache misses in one call of a cached method, and the load that follows them. They tell which of the call's puts store that load. */
final class CallMisses {
    private final CachedMethod method;
    private final List<Miss> open = new ArrayList<>(1);
    private int count;
    private int puts;

    /** When the last read missed; 0 once the load is counted. */
    private long missedNanos;

    /** Null until the load has ended. */
    private volatile @Nullable Boolean hasKeyChanged;

    /** The tables of the result, if a cache follows them. */
    private volatile DatabaseFollower.@Nullable Basis basis;

    /**
     * One read that has found no value.
     *
     * @param snapshot of the key
     */
    record Miss(MethodCache cache, Object key, Supplier<@Nullable Object> snapshot, long stamp) {}

    CallMisses(CachedMethod method) {
        this.method = method;
    }

    void add(MethodCache cache, Object key, Supplier<@Nullable Object> snapshot) {
        open.add(new Miss(cache, key, snapshot, cache.results.stamp()));
        count++;
        missedNanos = System.nanoTime();
    }

    @Nullable MethodCache firstCache() {
        return open.isEmpty() ? null : open.get(0).cache();
    }

    /** Runs the body, and records its tables if a cache follows them. */
    @Nullable Object load(LoadingThreads.Step<Object, Throwable> body) throws Throwable {
        for (var miss : open) {
            var follower = miss.cache().follower;
            if (follower != null) {
                return FollowedLoads.record(follower, method.isAsynchronous, body, ended -> basis = ended);
            }
        }
        return body.run();
    }

    /** Shows the result to the caches, because {@code unless} may keep it from them. */
    void returned(@Nullable Object value) {
        for (var miss : open) {
            miss.cache().results.returned(miss.key(), value == null ? NullValue.INSTANCE : value, miss.stamp());
        }
    }

    /** A load ends with the body, or for an asynchronous method with its first put. */
    void countLoad() {
        if (missedNanos != 0) {
            open.forEach(miss -> miss.cache().results.countLoad(missedNanos));
            missedNanos = 0;
        }
    }

    /** Compares the keys now. A decorator can delay the puts, and the caller may reuse its arguments meanwhile. */
    boolean endLoad(CallSnapshots arguments) {
        boolean hasChanged = false;
        for (var miss : open) {
            hasChanged |=
                    !arguments.hasIntactCopies() && miss.cache().results.hasKeyChanged(miss.key(), miss.snapshot());
        }
        hasKeyChanged = hasChanged;
        return hasChanged;
    }

    /** Returns whether one of the call's keys has changed during the load. */
    boolean hasKeyChanged(CallSnapshots arguments) {
        var known = hasKeyChanged;
        return known != null ? known : endLoad(arguments);
    }

    /** Returns the miss that a put may belong to, or null if the put is a change. */
    @Nullable Miss ofPut(MethodCache cache, Object key) {
        puts++;
        countLoad();
        var own = open.stream()
                .filter(miss -> miss.cache().equals(cache) && miss.key().equals(key))
                .findFirst();
        if (method.hasCachePut) {
            own.ifPresent(open::remove);
            return own.orElse(null);
        }
        // For an asynchronous method, Spring reads only the first cache, and fills all.
        return own.orElse(open.get(0));
    }

    /** Returns whether the put that belongs to a miss is certainly a load. */
    boolean isLoad(@Nullable Object[] arguments, @Nullable Object value) {
        return !method.hasCachePut
                || (!method.mayHaveDecorator() && method.loadCondition.holds(count, arguments, value));
    }

    boolean hasAllPuts() {
        return puts >= count && !method.hasCachePut;
    }

    /** Returns a loaded value in the form that a cache stores. */
    Object toStore(MethodCache cache, Object value) {
        var known = basis;
        return cache.follower == null || known == null ? value : new FollowedValues.Followed(value, known);
    }
}
