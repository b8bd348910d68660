package io.concord.spring;

import io.concord.spring.internal.transaction.ApplicationCallbacks;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Restores {@link MethodCall#current()} for the puts that a cache decorator delays until the commit. Spring's
 * {@code TransactionAwareCacheManagerProxy} has such a decorator. Otherwise a load would count as a change. Callbacks without an order run in
 * the order of their registration, so two of them enclose those of the decorator. Loaded only if spring-tx is present.
 */
final class DelayedPuts implements TransactionSynchronization, ApplicationCallbacks.Own {
    /** The result that the puts store. */
    final @Nullable Object value;

    private @Nullable Supplier<Runnable> enter;
    private @Nullable Runnable leave;

    private DelayedPuts(@Nullable Object value) {
        this.value = value;
    }

    /** Marks the beginning of a call's puts. Returns null outside of a transaction. */
    static @Nullable DelayedPuts begin(@Nullable Object value) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        }
        var puts = new DelayedPuts(value);
        TransactionSynchronizationManager.registerSynchronization(puts);
        return puts;
    }

    /**
     * Marks their end. Not needed if all puts have reached their caches.
     *
     * @param call makes the call current, and returns an action that restores the previous one
     */
    void end(Supplier<Runnable> call) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return;
        }
        enter = call;
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                leave();
            }
        });
    }

    @Override
    public void afterCommit() {
        leave = enter == null ? null : enter.get();
    }

    /** Spring skips the remaining {@code afterCommit} callbacks if one of them throws. */
    @Override
    public void afterCompletion(int status) {
        leave();
    }

    private void leave() {
        var back = leave;
        leave = null;
        if (back != null) {
            back.run();
        }
    }
}
