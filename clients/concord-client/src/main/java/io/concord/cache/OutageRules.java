package io.concord.cache;

import io.concord.cache.internal.OutagePolicy;
import io.concord.cache.store.ResultStore;
import io.concord.cache.store.Stages;
import io.concord.jcache.api.ResultPolicy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides when the calls of one cache stop waiting. Without an {@link OutagePolicy}, each request waits for its timeout. Thread-safe. */
public final class OutageRules {
    private final ResultStore store;
    private final @Nullable OutagePolicy policy;
    private final WaitLimit forCluster;
    private final WaitLimit forOwnChanges = WaitLimit.forOwnChanges();

    OutageRules(ResultStore store, ResultPolicy policy, WaitLimit forCluster) {
        this.store = store;
        this.policy = policy instanceof OutagePolicy known ? known : null;
        this.forCluster = forCluster;
    }

    /** Returns whether an outage is known, even if the cache has {@code on-unavailable=fail}. */
    boolean isPresent() {
        return policy != null && policy.isInOutage();
    }

    /** Takes the end of a request. After a timeout, the next steps of its call do not wait again. */
    void note(@Nullable Throwable failure) {
        if (policy != null && failure != null && Stages.isOutage(failure)) {
            policy.noteOutage(failure);
        }
    }

    /** Completes after earlier writes. Fails if they have met an outage meanwhile, so that timeouts do not add up. */
    CompletionStage<Boolean> after(CompletionStage<?> earlier) {
        return earlier.toCompletableFuture().isDone()
                ? Stages.DONE
                : earlier.thenCompose(
                        ended -> isPresent() ? CompletableFuture.failedFuture(OutagePolicy.notSent()) : Stages.DONE);
    }

    /** The time of a loader or a writer is the application's own. A miss in a cache of state could reset a counter. */
    boolean isLimited() {
        return policy != null && policy.worksWithoutCluster() && !store.hasLoaderOrWriter() && !store.keepsEntries();
    }

    /** Returns whether a read has stopped waiting for a request that is still under way. */
    boolean isClusterLate() {
        return forCluster.isExceeded(store) && isLimited();
    }

    /** Runs a read. All reads of local values need the same lease, so they share one wait. A first connection gets more time. */
    <T> CompletionStage<T> read(Supplier<CompletionStage<T>> read, Supplier<T> otherwise) {
        if (isClusterLate() && store.hasLostLease()) {
            return CompletableFuture.completedFuture(otherwise.get());
        }
        return isLimited() ? forCluster.apply(store, read.get(), otherwise) : read.get();
    }

    /** Runs a read of a local value that has a lease, and waits only for this instance's changes. */
    <T> CompletionStage<T> readAfterChanges(Supplier<CompletionStage<T>> read, Supplier<T> otherwise) {
        if (forOwnChanges.isExceeded(store)) {
            return CompletableFuture.completedFuture(otherwise.get());
        }
        return policy == null || store.keepsEntries() ? read.get() : forOwnChanges.apply(store, read.get(), otherwise);
    }

    /** Limits the wait for a further step of a read, such as its fill. A call whose read has waited in vain does not wait again. */
    public <T> CompletionStage<T> limit(CompletionStage<T> step, T otherwise) {
        if (step.toCompletableFuture().isDone() || !isLimited()) {
            return step;
        }
        var noted = step.whenComplete((result, failure) -> note(failure));
        return isClusterLate()
                ? CompletableFuture.completedFuture(otherwise)
                : forCluster.apply(store, noted, () -> otherwise);
    }
}
