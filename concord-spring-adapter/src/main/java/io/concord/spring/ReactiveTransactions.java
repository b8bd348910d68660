package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongFunction;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Sends the changes of all calls again when their reactive transaction ends. They also act at once: Spring reads a cache before a
 * subscription shows its transaction. Loaded only if spring-tx and Reactor are present.
 */
final class ReactiveTransactions implements TransactionSynchronization {
    private final Queue<CacheTransaction> calls = new ConcurrentLinkedQueue<>();

    private final CacheTransaction all = new CacheTransaction();
    private final long beganNanos;
    private final boolean isReadOnly;

    private ReactiveTransactions(long beganNanos, boolean isReadOnly) {
        this.isReadOnly = isReadOnly;
        this.beganNanos = beganNanos;
    }

    /** If the subscriber has a transaction, tells the call its start, and takes the call's changes. */
    static Mono<?> join(LongFunction<CacheTransaction> call) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .onErrorComplete(NoTransactionException.class)
                .filter(TransactionSynchronizationManager::isSynchronizationActive)
                .map(ReactiveTransactions::of)
                .doOnNext(joined -> joined.add(call.apply(joined.beganNanos)));
    }

    private void add(CacheTransaction call) {
        if (isReadOnly) {
            call.setReadOnly();
        }
        calls.add(call);
    }

    /** Synchronized, because the calls of one transaction can run on several threads. */
    private static synchronized ReactiveTransactions of(TransactionSynchronizationManager manager) {
        for (var registered : manager.getSynchronizations()) {
            if (registered instanceof ReactiveTransactions own) {
                return own;
            }
        }
        var first = new ReactiveTransactions(
                TransactionStarts.ofReactive(manager.getCurrentTransactionName()),
                manager.isCurrentTransactionReadOnly());
        manager.registerSynchronization(first);
        return first;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
        calls.forEach(call -> call.copyTo(all));
        all.beforeCommit();
        var announced = all.announce().toCompletableFuture();
        return announced.isDone()
                ? Mono.empty()
                : Mono.fromFuture(announced, true).then().publishOn(Schedulers.boundedElastic());
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
        calls.forEach(call -> call.copyTo(all));
        if (all.size() == 0) {
            return Mono.empty();
        }
        var outcome = status == STATUS_COMMITTED ? Outcome.COMMITTED : Outcome.UNKNOWN;
        return Mono.defer(() -> Mono.fromFuture(
                        ObservedWait.of(all).until(all.end(outcome, part -> {})).toCompletableFuture(), true))
                .then()
                // The application's code continues here, and must not hold up a thread of the client.
                .publishOn(Schedulers.boundedElastic());
    }
}
