package io.concord.jcache.result;

import io.concord.jcache.result.Unsettled.Debt;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Sends the remembered evictions of all caches of a manager together, in {@link Rounds}. Thread-safe. */
public final class Resends {
    private final Set<Unsettled> owing = new LinkedHashSet<>();
    private CompletableFuture<?> sending = Attempt.DONE;

    // The progress outlives a failed attempt, so that the rounds also end under a rate limit.
    private final Set<Debt> sentInRound = ConcurrentHashMap.newKeySet();
    private List<Debt> due = List.of();
    private int roundsLeft;

    synchronized void owe(Unsettled cache, Scope scope) {
        owing.add(cache);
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
                ? Attempt.DONE
                : Rounds.run(1, rest, debt -> debt.send().thenRun(() -> sentInRound.add(debt)))
                        .thenCompose(sent -> sendRest());
    }

    /** Forgets the debts after their last round. A new debt may belong to the others, so the rounds then begin again. */
    private synchronized List<Debt> restOfRound() {
        var debts = owing.stream().flatMap(cache -> cache.debts().stream()).toList();
        if (!debts.equals(due)) {
            due = debts;
            roundsLeft = Rounds.neededFor(debts.size());
            sentInRound.clear();
        } else if (!due.isEmpty() && sentInRound.size() == due.size()) {
            roundsLeft--;
            sentInRound.clear();
        }
        if (roundsLeft == 0) {
            owing.forEach(Unsettled::forgetDebts);
            owing.clear();
            due = List.of();
        }
        return due.stream().filter(debt -> !sentInRound.contains(debt)).toList();
    }
}
