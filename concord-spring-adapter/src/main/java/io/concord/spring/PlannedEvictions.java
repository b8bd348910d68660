package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Announces the evictions that follow a commit within the body of their method. That is the usual order if a method has {@code
 * Transactional} and {@code CacheEvict}. Without it, an instance that dies after its commit would leave the old value.
 */
final class PlannedEvictions {
    /** Half the life of an announcement. */
    private static final long ANNOUNCED_NANOS_MAX = TimeUnit.SECONDS.toNanos(25);

    private final MethodInvocation call;
    private final CachedMethod method;
    private final List<MethodCache> caches;
    private final Supplier<CacheTransaction> changes;

    /** When the evictions were last announced; 0 for never. */
    private long announcedNanos;

    /** @param changes gives the call's own changes, whose end ends the announcement */
    PlannedEvictions(
            MethodInvocation call, CachedMethod method, List<MethodCache> caches, Supplier<CacheTransaction> changes) {
        this.call = call;
        this.method = method;
        this.caches = caches;
        this.changes = changes;
    }

    @Nullable Object during(LoadingThreads.Step<Object, Throwable> body) throws Throwable {
        return CommitListeners.during(this::announce, body);
    }

    /**
     * Only the method's own transaction is followed by the changes at once. After another one, the body may run for long, or fail. So
     * its values stay in use, unless this instance dies.
     */
    private void announce(@Nullable String transaction) {
        long now = System.nanoTime();
        if (announcedNanos != 0 && now - announcedNanos < ANNOUNCED_NANOS_MAX) {
            return;
        }
        boolean isOwn = transaction != null
                && transaction.endsWith("." + call.getMethod().getName())
                && announcedNanos == 0
                && !method.isAsynchronous;
        announcedNanos = now;
        var local = caches.stream().filter(cache -> cache.results.isLocal()).toList();
        for (var plan : local.isEmpty() ? List.<EvictionPlan>of() : method.changesAfterBody()) {
            var key = plan.key(method.specific, call);
            boolean isCertain = isOwn && !plan.isConditional() && (key != null || plan.keys() == EvictionPlan.Keys.ALL);
            local.stream()
                    .filter(cache -> plan.concerns(cache.entries.getName()))
                    .forEach(cache -> cache.expectChange(changes.get(), key, isCertain));
        }
        CommitListeners.await(changes.get().announce());
    }
}
