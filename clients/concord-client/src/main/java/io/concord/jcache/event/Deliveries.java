package io.concord.jcache.event;

import io.concord.spi.Futures;
import io.concord.transport.runtime.RepeatedTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.cache.event.CacheEntryListenerException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks up to which revision the synchronous listeners have run, and completes the stages that wait for that. No stage waits
 * longer than the timeout. Safe for use by several threads; stages complete outside of the lock.
 *
 * <p>A write whose event does not arrive has still succeeded. After the timeout, a gap or a refused watch, its caller gets a
 * {@code CacheEntryListenerException} that says so.
 */
final class Deliveries {
    /** Limit of the failures that are kept for later: a write learns its revision after its listeners have run. */
    private static final int FAILURES_MAX = 256;

    private final Duration timeout;
    private final ScheduledExecutorService timer;
    private final PriorityQueue<Waiter> waiters = new PriorityQueue<>(Comparator.comparingLong(Waiter::revision));
    private final Map<Long, CacheEntryListenerException> failures = new LinkedHashMap<>();
    private long delivered;

    Deliveries(Duration timeout, ScheduledExecutorService timer) {
        this.timeout = timeout;
        this.timer = timer;
    }

    private record Waiter(long revision, CompletableFuture<Void> done) {
        void complete(@Nullable Throwable failure) {
            Futures.complete(done, null, failure);
        }
    }

    CompletionStage<Void> reached(long revision) {
        var waiter = new Waiter(revision, new CompletableFuture<>());
        synchronized (this) {
            if (revision > delivered) {
                waiters.add(waiter);
                limit(waiter);
                return waiter.done();
            }
        }
        waiter.complete(failureOf(revision));
        return waiter.done();
    }

    /** Records that the listeners have run for the commit of this revision, and so for all earlier ones. */
    void ran(long revision, @Nullable CacheEntryListenerException failure) {
        synchronized (this) {
            if (failure != null) {
                failures.put(revision, failure);
                if (failures.size() > FAILURES_MAX) {
                    failures.remove(failures.keySet().iterator().next());
                }
            }
            delivered = Math.max(delivered, revision);
        }
        upTo(revision).forEach(waiter -> waiter.complete(failureOf(waiter.revision())));
    }

    /** Records that the listeners will not be notified of changes up to this revision. */
    void lost(long revision, String why) {
        synchronized (this) {
            delivered = Math.max(delivered, revision);
        }
        upTo(revision).forEach(waiter -> waiter.complete(notificationUnknown(why)));
    }

    /** Records that the watch continues after this revision. In a new cluster, that can be below the delivered one. */
    synchronized void restartAt(long revision) {
        delivered = Math.min(delivered, revision);
        failures.keySet().removeIf(failed -> failed > revision);
    }

    /** Fails all waiting stages, because the listeners will not be notified any more. */
    void end(String why) {
        upTo(Long.MAX_VALUE).forEach(waiter -> waiter.complete(notificationUnknown(why)));
    }

    /** Completes all waiting stages, because no synchronous listener is left. */
    void end() {
        upTo(Long.MAX_VALUE).forEach(waiter -> waiter.complete(null));
    }

    static CacheEntryListenerException notificationUnknown(String why) {
        return new CacheEntryListenerException(
                "the write has succeeded, but it is unknown whether the synchronous listeners were notified: " + why);
    }

    private synchronized @Nullable CacheEntryListenerException failureOf(long revision) {
        return failures.remove(revision);
    }

    private synchronized List<Waiter> upTo(long revision) {
        var reached = new ArrayList<Waiter>();
        for (var first = waiters.peek(); first != null && first.revision() <= revision; first = waiters.peek()) {
            reached.add(waiters.remove());
        }
        return reached;
    }

    private void limit(Waiter waiter) {
        try {
            var limit = timer.schedule(
                    new RepeatedTask(() -> giveUp(waiter), timer), timeout.toMillis(), TimeUnit.MILLISECONDS);
            waiter.done().whenComplete((nothing, failure) -> limit.cancel(false));
        } catch (RejectedExecutionException e) {
            // The cache and its listeners were closed meanwhile.
            waiter.complete(null);
        }
    }

    private void giveUp(Waiter waiter) {
        synchronized (this) {
            waiters.remove(waiter);
        }
        waiter.complete(notificationUnknown("the event of revision " + waiter.revision() + " did not arrive within "
                + timeout.toMillis() + " ms; the cluster may be unreachable, or a listener may take too long"));
    }
}
