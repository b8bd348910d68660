package io.concord.spring.internal.transaction;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Lets a transaction wait for its evictions after its connection is back in the pool. The wait ends before the manager's {@code commit} or
 * {@code rollback} returns. Spring has no callback there, and those methods are final. So each kind of manager needs its own way. Loaded only
 * if spring-tx is present.
 */
final class ConnectionRelease {
    private static final String JDBC = "org.springframework.jdbc.datasource.DataSourceTransactionManager";
    private static final String JPA = "org.springframework.orm.jpa.JpaTransactionManager";

    /** The class whose cleanup a manager has. An application's own cleanup may need the connection. */
    private static final ClassValue<String> CLEANUP = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> manager) {
            var method = ReflectionUtils.findMethod(manager, "doCleanupAfterCompletion", Object.class);
            return method == null ? "" : method.getDeclaringClass().getName();
        }
    };

    private ConnectionRelease() {}

    static boolean supports(Object manager, DefaultTransactionStatus status) {
        var cleanup = CLEANUP.get(manager.getClass());
        return (cleanup.equals(JDBC) || cleanup.equals(JPA))
                && status.getTransaction().getClass().getName().startsWith(cleanup);
    }

    /**
     * Call it from the last callback of a transaction whose manager is {@linkplain #supports supported}. If the connection must stay,
     * the wait runs at once.
     */
    static void thenRun(Object manager, DefaultTransactionStatus status, Runnable wait, boolean mayThrow) {
        if (CLEANUP.get(manager.getClass()).equals(JPA)) {
            try {
                Jpa.close(manager, status.getTransaction());
            } finally {
                wait.run();
            }
        } else if (mayThrow && status.getSuspendedResources() != null) {
            // After an exception from its cleanup, Spring would not resume the outer transaction.
            wait.run();
        } else {
            Jdbc.afterCleanup(status.getTransaction(), wait);
        }
    }

    /** Like {@link #thenRun}, for any manager. Only the cleanup of JDBC's manager commits, when it restores auto-commit. The step must not throw. */
    static void afterLastCommit(Object manager, DefaultTransactionStatus status, Runnable step) {
        if (supports(manager, status) && CLEANUP.get(manager.getClass()).equals(JDBC)) {
            Jdbc.afterCleanup(status.getTransaction(), step);
        } else {
            step.run();
        }
    }

    /** Gives the JDBC manager a connection holder that waits when it is cleared, which is the last step of its cleanup. */
    private static final class Jdbc {
        static void afterCleanup(Object transaction, Runnable wait) {
            var jdbc = (JdbcTransactionObjectSupport) transaction;
            var holder = jdbc.getConnectionHolder();
            jdbc.setConnectionHolder(new ConnectionHolder(holder::getConnection) {
                @Override
                public void clear() {
                    jdbc.setConnectionHolder(holder);
                    holder.clear();
                    wait.run();
                }
            });
        }
    }

    /** Resets and closes the entity manager early. The manager's cleanup then leaves it alone, as it does with open-in-view. */
    private static final class Jpa {
        private static final @Nullable Field HOLDER = field("entityManagerHolder");
        private static final @Nullable Field IS_NEW = field("newEntityManagerHolder");
        private static final @Nullable Field DATA = field("transactionData");

        /** Null before Spring 7, whose holder can have a stateless session, too. */
        private static final @Nullable Method CLOSE_ALL =
                ReflectionUtils.findMethod(EntityManagerHolder.class, "closeAll");

        /** Returns null if this version of Spring lacks the field, or hides it. */
        private static @Nullable Field field(String name) {
            try {
                var field = ClassUtils.forName(
                                JPA + "$JpaTransactionObject", JpaTransactionManager.class.getClassLoader())
                        .getDeclaredField(name);
                return field.trySetAccessible() ? field : null;
            } catch (ReflectiveOperationException e) {
                return null;
            }
        }

        /** Leaves an entity manager open that outlives the transaction, as with open-in-view. */
        static void close(Object manager, Object transaction) {
            var jpa = (JpaTransactionManager) manager;
            var dialect = jpa.getJpaDialect();
            // Only Spring's dialects are known to accept a second cleanup without data.
            if (HOLDER == null
                    || IS_NEW == null
                    || DATA == null
                    || !dialect.getClass().getName().startsWith("org.springframework.orm.")
                    || !Objects.equals(ReflectionUtils.getField(IS_NEW, transaction), true)) {
                return;
            }
            var holder = (EntityManagerHolder) Objects.requireNonNull(ReflectionUtils.getField(HOLDER, transaction));
            dialect.cleanupTransaction(ReflectionUtils.getField(DATA, transaction));
            ReflectionUtils.setField(DATA, transaction, null);
            ReflectionUtils.setField(IS_NEW, transaction, false);
            ReflectionUtils.setField(HOLDER, transaction, new EntityManagerHolder(holder.getEntityManager()));
            TransactionSynchronizationManager.unbindResourceIfPossible(jpa.getResourceFactory());
            holder.clear();
            if (CLOSE_ALL != null && CLOSE_ALL.trySetAccessible()) {
                ReflectionUtils.invokeMethod(CLOSE_ALL, holder);
            } else {
                EntityManagerFactoryUtils.closeEntityManager(holder.getEntityManager());
            }
        }
    }
}
