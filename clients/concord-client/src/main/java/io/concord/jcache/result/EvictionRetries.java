package io.concord.jcache.result;

import io.concord.jcache.result.PendingWrites.FailedEviction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Sends the remembered evictions of all caches of a manager together. Thread-safe. */
public final class EvictionRetries {
    private final Set<PendingWrites> affected = new LinkedHashSet<>();
    private CompletableFuture<?> sending = Stages.DONE;

    // The progress outlives a failure, so that the evictions also end under a rate limit.
    private final Set<FailedEviction> arrived = ConcurrentHashMap.newKeySet();
    private List<FailedEviction> due = List.of();
    private int attemptsLeft;

    synchronized void addFailedEviction(PendingWrites cache, Scope scope) {
        affected.add(cache);
        cache.remember(scope);
    }

    /** Joins the attempt under way, or starts one. Fails if the cluster does not confirm the evictions. */
    CompletionStage<?> send() {
        var sent = new CompletableFuture<Boolean>();
        synchronized (this) {
            if (!sending.isDone()) {
                return sending;
            }
            sending = sent;
        }
        sendRest(false).whenComplete((done, failure) -> Stages.complete(sent, true, failure));
        return sent;
    }

    private CompletionStage<Boolean> sendRest(boolean wereTogether) {
        var rest = rest(wereTogether);
        boolean areAll = arrived.isEmpty();
        var failed = new AtomicReference<Throwable>();
        var evictions = rest.stream()
                .map(eviction -> new Batches.Eviction(
                        eviction.store(),
                        () -> eviction.send().whenComplete((done, failure) -> {
                            if (failure == null) {
                                arrived.add(eviction);
                            } else {
                                failed.set(failure);
                            }
                        })))
                .toList();
        return rest.isEmpty()
                ? Stages.DONE
                : Batches.send(evictions)
                        .thenCompose(whole -> failed.get() == null
                                ? sendRest(whole && areAll)
                                : CompletableFuture.failedFuture(failed.get()));
    }

    /** Forgets the evictions once they have arrived together. A new one may belong to the others, so all are then sent again. */
    private synchronized List<FailedEviction> rest(boolean wereTogether) {
        var remembered = affected.stream()
                .flatMap(cache -> cache.failedEvictions().stream())
                .toList();
        if (!remembered.equals(due)) {
            due = remembered;
            attemptsLeft = Batches.attemptsFor(due.size());
            arrived.clear();
        } else if (!due.isEmpty() && arrived.size() == due.size()) {
            attemptsLeft = wereTogether ? 0 : attemptsLeft - 1;
            arrived.clear();
        }
        if (attemptsLeft == 0) {
            affected.forEach(PendingWrites::forgetFailedEvictions);
            affected.clear();
            due = List.of();
        }
        return due.stream().filter(eviction -> !arrived.contains(eviction)).toList();
    }
}
