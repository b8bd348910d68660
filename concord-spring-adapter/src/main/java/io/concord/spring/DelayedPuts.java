package io.concord.spring;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes a {@link MethodCall} current again for the puts that a decorator delays until the commit, as Spring's {@code
 * TransactionAwareCacheManagerProxy} does. Otherwise a load would count as a change. Callbacks without an order run in the order of
 * their registration, so two of them enclose those of the decorator. Loaded only if spring-tx is present.
 */
final class DelayedPuts implements TransactionSynchronization {
    private final @Nullable Object value;
    private @Nullable MethodCall call;
    private @Nullable MethodCall before;
    private boolean entered;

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

    /** Marks their end. Not needed if all puts have reached their caches. */
    void end(MethodCall owner) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return;
        }
        call = owner;
        var cache = owner.storingCache();
        if (cache != null && value != null) {
            owner.snapshots().ofResult(cache, value);
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                leave();
            }
        });
    }

    @Override
    public void afterCommit() {
        if (call != null) {
            before = MethodCall.enter(call);
            entered = true;
        }
    }

    /** Spring skips the remaining {@code afterCommit} callbacks if one of them throws. */
    @Override
    public void afterCompletion(int status) {
        leave();
    }

    private void leave() {
        if (entered) {
            entered = false;
            MethodCall.enter(before);
            Objects.requireNonNull(call).settleChanges();
        }
    }
}
