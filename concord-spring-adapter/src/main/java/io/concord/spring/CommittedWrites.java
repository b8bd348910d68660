package io.concord.spring;

import io.concord.jcache.api.CacheTransaction.Outcome;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/** Delays the changes of a cache until the transaction has committed. If its outcome is unknown, a put becomes an eviction. */
final class CommittedWrites extends TransactionAwareCacheDecorator {
    private final ConcordSpringCache cache;
    private final boolean failing;

    /**
     * @param target the cache, or a view of it
     * @param failing whether a failure after the commit is thrown; otherwise it is logged and counted
     */
    CommittedWrites(Cache target, ConcordSpringCache cache, boolean failing) {
        super(target);
        this.cache = cache;
        this.failing = failing;
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        afterCommit("a put", cache.preparePut(key, value), eviction(key));
    }

    @Override
    public void evict(Object key) {
        var eviction = eviction(key);
        afterCommit("an eviction", eviction, eviction);
    }

    /** Returns the eviction of the key as it is now. */
    private Runnable eviction(Object key) {
        var snapshot = cache.results().snapshotKey(key);
        return () -> cache.evict(Objects.requireNonNullElse(snapshot.get(), key));
    }

    @Override
    public void clear() {
        afterCommit("a clear", cache::clear, cache::clear);
    }

    private void afterCommit(String what, Runnable change, Runnable ifUnknown) {
        var transaction = FailurePolicy.currentTransaction();
        if (transaction == null || !Transactions.isManagedBySpring()) {
            change.run();
            return;
        }
        transaction.atEnd(new Object(), outcome -> {
            try {
                if (outcome != Outcome.ROLLED_BACK) {
                    (outcome == Outcome.COMMITTED ? change : ifUnknown).run();
                }
            } catch (RuntimeException e) {
                if (failing) {
                    throw e;
                }
                cache.failedAfterCommit(what, e);
            }
            return CompletableFuture.completedFuture(outcome);
        });
    }
}
