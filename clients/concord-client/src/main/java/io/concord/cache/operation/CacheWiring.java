package io.concord.cache.operation;

import java.util.function.Supplier;
import io.concord.cache.setup.ExpiryRules;
import io.concord.cache.internal.DirectMisses;
import io.concord.cache.statistics.CacheStatistics;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * The components that the operations of one cache use.
 *
 * @param lanes order the changes of a key through the writer
 * @param delivered completes once the synchronous listeners were notified of everything up to a revision
 * @param timeout how long an operation may be retried because other writers change the entry first
 */
public record CacheWiring<K, V>(
        Arguments<K, V> arguments,
        EntryStore<K, V> store,
        Supplier<ExpiryRules> rules,
        ReadThrough<K, V> loader,
        WriteThrough<K, V> writer,
        KeyLanes lanes,
        CacheStatistics statistics,
        LongFunction<CompletionStage<Void>> delivered,
        Duration timeout,
        OperationState state) {
    private static final int CALLERS_MAX = 8;

    /** Returns the misses after which a put counts as a load. */
    public DirectMisses misses() {
        return state.misses;
    }

    /** Returns whether the cache may drop a put that follows a miss. A writer makes each put a change. */
    boolean putsCanBeLoads() {
        return store.opening().isEvictable() && !writer.isConfigured();
    }

    /**
     * Notes a hit of this thread. Its next put is then an update, for example of a counter, and must not be dropped. The exception is
     * the read by which a library's own put, such as Shiro's, gets the previous value.
     */
    public void hit(Object key) {
        if (state.misses.find(key) != null && !isCalledByPut()) {
            state.misses.forget(key);
        }
    }

    private static boolean isCalledByPut() {
        return StackWalker.getInstance()
                .walk(frames -> frames.limit(CALLERS_MAX)
                        .anyMatch(frame -> frame.getMethodName().equals("put")));
    }

    /** Remembers misses of this thread for the puts that may follow. */
    public void missed(Collection<?> keys) {
        long stamp = store.connection().stamp();
        if (stamp != 0 && putsCanBeLoads()) {
            state.misses.missedAll(keys, stamp);
        }
    }

    /** Returns a copy for an operation that treats an undecodable value as a miss, whatever the setting. */
    public CacheWiring<K, V> withUnreadableAsMiss() {
        return with(store.withUnreadableAsMiss());
    }

    public CacheWiring<K, V> with(EntryStore<K, V> other) {
        return new CacheWiring<>(
                arguments, other, rules, loader, writer, lanes, statistics, delivered, timeout, state);
    }

    /** Returns a copy without a loader and a writer. Its statistics count only for operators. */
    public CacheWiring<K, V> withoutIntegration() {
        var activity = statistics.activity();
        return new CacheWiring<>(
                arguments,
                store, rules,
                new ReadThrough<>(null, false, activity),
                new WriteThrough<>(null, lanes),
                lanes,
                new CacheStatistics(activity),
                delivered,
                timeout,
                new OperationState());
    }

    public ExpiryRules expiry() {
 return rules.get();
 }
}
