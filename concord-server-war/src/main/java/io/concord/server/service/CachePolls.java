package io.concord.server.service;

import io.concord.core.model.Author;
import io.concord.core.operation.Hold;
import io.concord.core.operation.Recalls;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.Subscriber;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The long polls of clients that keep values in memory: holders wait for recalls, and subscribers for invalidations. Thread-safe. */
final class CachePolls {
    private final ReplicatedLog log;
    private final StoreService store;
    private final Waits holders;
    private final Waits subscribers;
    private volatile long recallCount;
    private volatile long stamp;

    CachePolls(ReplicatedLog log, StoreService store, Executor answers) {
        this.log = log;
        this.store = store;
        this.holders = new Waits(log, answers);
        this.subscribers = new Waits(log, answers);
        log.onApplied(this::applied);
    }

    /** A member that does not know the holder yet tells it nothing. */
    static Recalls owed(KeyspaceView view, Author caller, BatchOperation.AwaitRecalls request) {
        return view.loans()
                .holder(request.holder(), caller)
                .map(holder -> view.loans().owedBy(holder, request.seen()))
                .orElseGet(() -> new Recalls(request.seen(), List.of()));
    }

    /**
     * Names the account of a request that keeps the caller's lease or loans; empty for any other. Each subscriber has its own,
     * because it must confirm the writes of all others. Holders share one, because their requests reach the disks.
     */
    Optional<Object> reserveOf(Author caller, BatchOperation only) {
        var view = log.localView();
        if (only instanceof BatchOperation.Changes changes) {
            return view.subscriptions().find(changes, caller).map(Subscriber::id);
        }
        if (only instanceof BatchOperation.Listen listen) {
            return view.subscriptions().find(listen, caller).map(Subscriber::id);
        }
        long holder = only instanceof BatchOperation.AwaitRecalls await
                ? await.holder()
                : only instanceof BatchOperation.Write write && write.change() instanceof Hold hold
                        ? hold.holder()
                        : Hold.JOIN;
        return view.loans().holder(holder, caller).map(known -> "loans");
    }

    /**
     * Records the confirmations in a batch. If the batch is a long poll, returns its wait. That ends with news, or after half of the
     * remaining time.
     */
    Optional<CompletionStage<Boolean>> arrived(Caller caller, List<BatchOperation> operations, Deadline deadline) {
        for (var operation : operations) {
            if (operation instanceof BatchOperation.Changes changes) {
                store.confirmations().confirm(caller.author(), changes);
            }
        }
        var only = operations.size() == 1 ? operations.get(0) : null;
        if (only instanceof BatchOperation.Write write && write.change() instanceof Hold) {
            caller.auditRecord().keepsLoans();
        } else if (only instanceof BatchOperation.AwaitRecalls await) {
            caller.auditRecord().keepsLoans();
            return Optional.of(recall(caller.author(), await, deadline));
        } else if (only instanceof BatchOperation.Changes changes) {
            caller.auditRecord().keepsLoans();
            if (!changes.renews()
                    && store.access()
                            .allows(caller, log.localView().rules(), changes.acceptRead(new ReadPermissions()))) {
                return Optional.of(invalidation(changes, deadline));
            }
        }
        return Optional.empty();
    }

    private CompletionStage<Boolean> recall(Author caller, BatchOperation.AwaitRecalls await, Deadline deadline) {
        log.localView()
                .loans()
                .holder(await.holder(), caller)
                .ifPresent(holder -> await.hits().stream()
                        .filter(hits -> holder.namespaces().contains(hits.namespace()))
                        .forEach(store.cacheUse()::read));
        holders.requireRoom("a recall");
        return holders.until(
                () -> !owed(log.localView(), caller, await).recalled().isEmpty(), deadline.remainingMillis() / 2);
    }

    private CompletionStage<Boolean> invalidation(BatchOperation.Changes changes, Deadline deadline) {
        subscribers.requireRoom("an invalidation");
        return subscribers.until(
                () -> log.localView().subscriptions().newestStamp(changes.namespaces()) > changes.seen(),
                deadline.remainingMillis() / 2);
    }

    private void applied() {
        var view = log.localView();
        if (view.loans().recallCount() != recallCount) {
            recallCount = view.loans().recallCount();
            holders.check();
        }
        if (view.stamp() != stamp) {
            stamp = view.stamp();
            subscribers.check();
        }
    }
}
