package io.concord.cdi.internal;

import io.concord.cache.adapter.JtaTransactions;
import io.concord.jcache.api.CallContext;
import jakarta.enterprise.inject.Instance;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;

/** Finds the server's registry of JTA transactions. Loaded only if the server has JTA. */
final class RegistryLookup {
    private static final System.Logger LOG = System.getLogger(RegistryLookup.class.getName());
    private static final String REGISTRY = "java:comp/TransactionSynchronizationRegistry";

    private final AtomicBoolean warn;
    private volatile @Nullable TransactionSynchronizationRegistry found;

    private RegistryLookup(Instance<Object> beans) {
        var bean = beans.select(TransactionSynchronizationRegistry.class);
        found = bean.isResolvable() ? bean.get() : null;
        warn = new AtomicBoolean(beans.select(UserTransaction.class).isResolvable());
    }

    static CallContext transactionsOf(Instance<Object> beans) {
        return new JtaTransactions(new RegistryLookup(beans)::registry);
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
}
