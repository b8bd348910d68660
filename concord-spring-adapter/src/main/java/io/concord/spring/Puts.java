package io.concord.spring;

import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.RefusedException;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns Spring's put into a load or a change, with the key of the call and the value that the method has returned. */
record Puts(ConcordSpringCache cache, CachedResults results, FailurePolicy policy, DirectMisses directMisses) {
    private interface Store extends BiFunction<Object, Object, CompletionStage<?>> {}

    ConcordSpringCache.Write prepare(Object key, @Nullable Object value, boolean delayed) {
        var call = MethodCall.current();
        var miss = call == null ? null : call.missOf(cache, key);
        var stamp = directMisses.take(key);
        var write = call == null ? direct(stamp) : ofMethod(call, miss);
        var isLoad = call != null && miss != null && !CachedMethod.hasCachePut(call);
        var raced = call != null && call.snapshots().isRaced();
        var keys = keyOf(miss, key, delayed);
        var values = valueOf(call, value, delayed);
        return new ConcordSpringCache.Write(isLoad, () -> {
            var keyThen = keys.get();
            var valueThen = values.get();
            if (keyThen != null && !raced && (value == null || valueThen != null)) {
                return write.apply(keyThen, cache.storable(keyThen, valueThen));
            }
            policy.notStored(
                    new IllegalStateException("an argument or the result was changed before it could be stored"));
            return keyThen == null || isLoad ? CompletableFuture.completedFuture(false) : results.evict(keyThen);
        });
    }

    private Supplier<@Nullable Object> keyOf(MethodCall.@Nullable Miss miss, Object key, boolean delayed) {
        if (miss != null && miss.key().equals(key)) {
            return miss.snapshot();
        }
        return delayed ? results.snapshotKey(key) : () -> key;
    }

    private Supplier<@Nullable Object> valueOf(@Nullable MethodCall call, @Nullable Object value, boolean delayed) {
        var returned = call == null || value == null ? value : call.snapshots().asReturned(value);
        return delayed && returned != null ? CallSnapshots.delayed(results, returned) : () -> returned;
    }

    private Store ofMethod(MethodCall call, MethodCall.@Nullable Miss miss) {
        if (miss == null) {
            var age = call.ageOfPut();
            long stamp = age.isPresent() ? results.stampAt(age.getAsLong()) : results.stamp();
            // Only the result of a current call must come back equal.
            return (key, value) -> policy.tolerating(
                    MethodCall.during(
                            call,
                            () -> age.isPresent()
                                    ? results.put(key, value, Set.of(), stamp)
                                    : results.put(key, value, Set.of())),
                    RuntimeException.class);
        }
        if (CachedMethod.hasCachePut(call)) {
            return (key, value) ->
                    policy.tolerating(results.fillOrEvict(key, value, miss.stamp()), RuntimeException.class);
        }
        // The stamp of another cluster proves nothing.
        var manager = cache.getNativeCache().getCacheManager();
        long stamp = miss.cache().getNativeCache().getCacheManager().equals(manager) ? miss.stamp() : 0;
        // After a commit the call is over, but its type still decides whether an existing value is replaced.
        return (key, value) -> MethodCall.during(call, () -> results.fill(key, value, stamp));
    }

    /** An estimated start would turn too many puts into evictions, so the put then counts from its call. */
    private long stampInTransaction() {
        if (Transactions.hasReportedStart()) {
            return results.stampAt(DatabaseWork.oldestData().orElseThrow());
        }
        cache.refreshStamp();
        return results.stamp();
    }

    private Store direct(OptionalLong stamp) {
        if (stamp.isPresent() && results.isLocal() && UnwrappedLoads.isLoad()) {
            return (key, value) -> results.fill(key, value, stamp.getAsLong());
        }
        var transaction = DatabaseWork.transaction();
        var since = stamp.isEmpty() && transaction != null && transaction.defers()
                ? OptionalLong.of(stampInTransaction())
                : OptionalLong.empty();
        return (key, value) -> {
            var put = stamp.isPresent()
                    ? policy.tolerating(results.fillOrEvict(key, value, stamp.getAsLong()), RefusedException.class)
                    : since.isPresent()
                            ? results.put(key, value, Set.of(), since.getAsLong())
                            : results.put(key, value, Set.of());
            return value instanceof Throwable ? policy.tolerating(put, RuntimeException.class) : put;
        };
    }
}
