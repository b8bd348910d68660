package io.concord.cache.adapter;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.DataAge;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The context of calls that run in the JTA transaction of their thread. It ends a {@link CacheTransaction} with each such transaction.
 * Load this class only if the application has the API of JTA. Thread-safe.
 */
public final class JtaTransactions implements CallContext {
    static {
        // On the module path, the client requires no module of JTA, because most applications lack it.
        JtaTransactions.class.getModule().addReads(apiModule());
    }

    private final Supplier<@Nullable TransactionSynchronizationRegistry> registries;

    /** @param registries returns null on a thread that has no registry */
    public JtaTransactions(Supplier<@Nullable TransactionSynchronizationRegistry> registries) {
        this.registries = registries;
    }

    private static Module apiModule() {
        try {
            return Class.forName("jakarta.transaction.Synchronization").getModule();
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("Concord's client cannot see the API of JTA; put it beside the client", e);
        }
    }

    /** Notes that the transaction of this thread has just begun. Without this call, its start is an estimate. */
    public static void noteStart(TransactionSynchronizationRegistry registry) {
        registry.putResource(JtaTransactions.class, System.nanoTime());
        see(registry);
    }

    /** Shows this thread's active transaction to {@link Suspensions}, without joining it. */
    public static CacheTransaction see(TransactionSynchronizationRegistry registry) {
        var changes = (CacheTransaction) registry.getResource(CacheTransaction.class);
        if (changes == null) {
            changes = CacheTransaction.collecting(null);
            registry.putResource(CacheTransaction.class, changes);
        }
        Suspensions.see(changes);
        return changes;
    }

    @Override
    public @Nullable CacheTransaction transaction() {
        var ending = current();
        return ending == null ? null : ending.changes();
    }

    @Override
    public OptionalLong oldestData() {
        var ending = current();
        return ending == null ? OptionalLong.empty() : OptionalLong.of(ending.beganNanos());
    }

    private @Nullable Ending current() {
        var registry = registries.get();
        if (registry == null || registry.getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
            DataAge.noteEnd();
            Suspensions.see(null);
            return null;
        }
        var ending = join(registry);
        if (ending == null) {
            return new Ending(CacheTransaction.failed(), System.nanoTime());
        }
        Suspensions.see(ending.changes());
        return ending;
    }

    /** Returns null if it is too late to join. A transaction that is marked for rollback must still see its earlier changes. */
    private static @Nullable Ending join(TransactionSynchronizationRegistry registry) {
        try {
            var ending = (Ending) registry.getResource(Ending.class);
            if (ending == null && registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                long began = registry.getResource(JtaTransactions.class) instanceof Long noted
                        ? noted
                        : DataAge.ofUnseenStart();
                ending = new Ending(see(registry), began);
                registry.registerInterposedSynchronization(ending);
                registry.putResource(Ending.class, ending);
            }
            return ending;
        } catch (IllegalStateException timedOut) {
            return null;
        }
    }

    /** @param beganNanos the earliest {@link System#nanoTime} at which the transaction can have begun */
    private record Ending(CacheTransaction changes, long beganNanos, AtomicBoolean isCommitting)
            implements Synchronization {
        Ending(CacheTransaction changes, long beganNanos) {
            this(changes, beganNanos, new AtomicBoolean());
        }

        /** A failure rolls the transaction back. */
        @Override
        public void beforeCompletion() {
            changes.beforeCommit();
            ChangedCaches.whenCommittable(changes).toCompletableFuture().join();
            isCommitting.set(true);
        }

        @Override
        public void afterCompletion(int status) {
            var outcome = switch (status) {
                case Status.STATUS_COMMITTED -> Outcome.COMMITTED;
                // The answer to a commit in one phase can get lost.
                case Status.STATUS_ROLLEDBACK -> isCommitting.get() ? Outcome.UNKNOWN : Outcome.ROLLED_BACK;
                default -> Outcome.UNKNOWN;
            };
            changes.end(outcome, CompletableFuture::join).toCompletableFuture().join();
            DataAge.noteEnd();
        }
    }
}
