package io.concord.cdi.internal;

import io.concord.cache.internal.ChangedCaches;
import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.DataAge;
import jakarta.enterprise.inject.Instance;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** Ends a {@link CacheTransaction} with its JTA transaction. */
final class JtaTransactions implements Transactions {
    private static final System.Logger LOG = System.getLogger(JtaTransactions.class.getName());
    private static final String REGISTRY = "java:comp/TransactionSynchronizationRegistry";

    private final AtomicBoolean warn;
    private volatile @Nullable TransactionSynchronizationRegistry found;

    private JtaTransactions(Instance<Object> beans) {
        var bean = beans.select(TransactionSynchronizationRegistry.class);
        found = bean.isResolvable() ? bean.get() : null;
        warn = new AtomicBoolean(beans.select(UserTransaction.class).isResolvable());
    }

    static Transactions of(Instance<Object> beans) {
        return new JtaTransactions(beans);
    }

    @Override
    public @Nullable Joined current() {
        var registry = registry();
        if (registry == null || registry.getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
            DataAge.noteEnd();
            return null;
        }
        var ending = join(registry);
        return ending == null ? new Joined(CacheTransaction.failed(), System.nanoTime()) : ending.joined();
    }

    /** Retries a failed lookup, because only the threads of the server have {@code java:comp}. */
    // Justification: the name is a constant of the Jakarta EE platform.
    @SuppressWarnings("BanJNDI")
    private @Nullable TransactionSynchronizationRegistry registry() {
        if (found == null) {
            try {
                found = InitialContext.doLookup(REGISTRY);
            } catch (NamingException e) {
                if (warn.getAndSet(false)) {
                    LOG.log(
                            Level.WARNING,
                            "Cached methods on this thread ignore transactions, because " + REGISTRY
                                    + " is missing. On Open Liberty, add the feature jndi-1.0. " + e);
                }
            }
        }
        return found;
    }

    /** Returns null if it is too late to join. A transaction that is marked for rollback must still see its earlier changes. */
    private static @Nullable Ending join(TransactionSynchronizationRegistry registry) {
        try {
            var ending = (Ending) registry.getResource(Ending.class);
            if (ending == null && registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                ending = new Ending(new Joined(CacheTransaction.collecting(null), DataAge.ofUnseenStart()));
                registry.registerInterposedSynchronization(ending);
                registry.putResource(Ending.class, ending);
            }
            return ending;
        } catch (IllegalStateException timedOut) {
            return null;
        }
    }

    private record Ending(Joined joined) implements Synchronization {
        /** A failure rolls the transaction back. */
        @Override
        public void beforeCompletion() {
            joined.changes().beforeCommit();
            ChangedCaches.whenCommittable(joined.changes())
                    .toCompletableFuture()
                    .join();
        }

        @Override
        public void afterCompletion(int status) {
            var outcome = switch (status) {
                case Status.STATUS_COMMITTED -> Outcome.COMMITTED;
                case Status.STATUS_ROLLEDBACK -> Outcome.ROLLED_BACK;
                default -> Outcome.UNKNOWN;
            };
            joined.changes()
                    .end(outcome, CompletableFuture::join)
                    .toCompletableFuture()
                    .join();
            DataAge.noteEnd();
        }
    }
}
