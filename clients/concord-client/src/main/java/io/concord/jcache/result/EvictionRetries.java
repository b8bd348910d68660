package io.concord.jcache.result;

import io.concord.jcache.result.PendingWrites.FailedEviction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Sends the remembered evictions of all caches of a manager together, in {@link EvictionRounds}. Thread-safe. */
public final class EvictionRetries {
    private final Set<PendingWrites> affected = new LinkedHashSet<>();
    private CompletableFuture<?> sending = Stages.DONE;

    // The progress outlives a failed attempt, so that the rounds also end under a rate limit.
    private final Set<FailedEviction> sentInRound = ConcurrentHashMap.newKeySet();
    private List<FailedEviction> due = List.of();
    private int roundsLeft;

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
        sendRest()
                .handle((done, failure) -> failure == null ? sent.complete(true) : sent.completeExceptionally(failure));
        return sent;
    }

    private CompletionStage<Boolean> sendRest() {
        var rest = restOfRound();
        return rest.isEmpty()
                ? Stages.DONE
                : EvictionRounds.run(1, rest, eviction -> eviction.send().thenRun(() -> sentInRound.add(eviction)))
                        .thenCompose(sent -> sendRest());
    }

    /** Forgets the evictions after their last round. A new one may belong to the others, so the rounds then begin again. */
    private synchronized List<FailedEviction> restOfRound() {
        var failedEvictions = affected.stream()
                .flatMap(cache -> cache.failedEvictions().stream())
                .toList();
        if (!failedEvictions.equals(due)) {
            due = failedEvictions;
            roundsLeft = EvictionRounds.neededFor(failedEvictions.size());
            sentInRound.clear();
        } else if (!due.isEmpty() && sentInRound.size() == due.size()) {
            roundsLeft--;
            sentInRound.clear();
        }
        if (roundsLeft == 0) {
            affected.forEach(PendingWrites::forgetFailedEvictions);
            affected.clear();
            due = List.of();
        }
        return due.stream().filter(eviction -> !sentInRound.contains(eviction)).toList();
    }
}
