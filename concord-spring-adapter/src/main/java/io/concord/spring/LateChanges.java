package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Joins the changes of an asynchronous method to the transaction in which it ran. Spring makes them on the thread that completes the
 * result, before or after the end of that transaction.
 */
final class LateChanges {
    private volatile boolean rolledBack;

    /** Call this on the thread that runs the method. */
    void join(MethodCall call) {
        var transaction = FailurePolicy.currentTransaction();
        if (transaction != null) {
            rolledBack = Transactions.isOuterRollbackOnly();
            var work = call.work();
            transaction.atEnd(this, outcome -> {
                rolledBack = outcome != Outcome.COMMITTED;
                // The work stays, because an outer transaction ends again.
                var due = new CacheTransaction();
                work.copyTo(due);
                return due.start(outcome, part -> {});
            });
        }
    }

    /** Returns whether the result of a call must not be stored, because its transaction has failed and would not remove it. */
    static boolean isUncommitted(@Nullable MethodCall call) {
        return call != null && call.isAsynchronous() && call.asynchronous().lateChanges().rolledBack;
    }
}
