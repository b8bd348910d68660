package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.ChangeGroup;
import io.concord.jcache.api.ResultPolicy;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Ends the {@link CacheTransaction}s of all calls with their reactive transaction. Loaded only if spring-tx and Reactor are present. */
final class ReactiveTransactions implements TransactionSynchronization {
    private final Queue<CacheTransaction> calls = new ConcurrentLinkedQueue<>();

    private ReactiveTransactions() {}

    /** Makes the call a part of the subscriber's transaction, if it has one. */
    static Mono<?> join(MethodCall call) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .onErrorComplete(NoTransactionException.class)
                .filter(TransactionSynchronizationManager::isSynchronizationActive)
                .doOnNext(manager -> of(manager).calls.add(call.work()));
    }

    /** Synchronized, because the calls of one transaction can run on several threads. */
    private static synchronized ReactiveTransactions of(TransactionSynchronizationManager manager) {
        for (var registered : manager.getSynchronizations()) {
            if (registered instanceof ReactiveTransactions own) {
                return own;
            }
        }
        var first = new ReactiveTransactions();
        manager.registerSynchronization(first);
        return first;
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
        if (calls.stream().allMatch(work -> work.size() == 0)) {
            return Mono.empty();
        }
        var outcome = status == STATUS_COMMITTED ? Outcome.COMMITTED : Outcome.UNKNOWN;
        var group = new ChangeGroup();
        return Flux.fromIterable(calls)
                .concatMapDelayError(work -> ended(() -> group.collect(() -> work.start(outcome, part -> {}))))
                .then(ended(() -> group.settle(ResultPolicy::atTransactionEnd)))
                // The application's code continues here, and must not hold up a thread of the client.
                .publishOn(Schedulers.boundedElastic());
    }

    private static Mono<Void> ended(Supplier<CompletionStage<?>> writes) {
        return Mono.defer(() -> Mono.fromFuture(writes.get().toCompletableFuture(), true))
                .then();
    }
}
