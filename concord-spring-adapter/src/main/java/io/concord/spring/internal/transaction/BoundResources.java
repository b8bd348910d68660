package io.concord.spring.internal.transaction;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** The connections, entity managers and other resources that Spring has bound to this thread for its transactions. Loaded only if spring-tx is present. */
final class BoundResources {
    private static final ClassLoader LOADER = BoundResources.class.getClassLoader();
    private static final boolean HAS_JDBC =
            ClassUtils.isPresent("org.springframework.jdbc.datasource.ConnectionHolder", LOADER);
    private static final boolean HAS_JPA =
            ClassUtils.isPresent("org.springframework.orm.jpa.EntityManagerHolder", LOADER);

    private BoundResources() {}

    static List<Object> all() {
        var all = new ArrayList<>(2);
        for (var bound : TransactionSynchronizationManager.getResourceMap().values()) {
            if (isInUse(bound)) {
                all.add(bound);
            }
        }
        return all;
    }

    static boolean containAny(Collection<Object> resources) {
        return !resources.isEmpty() && !Collections.disjoint(all(), resources);
    }

    /** A suspended resource is not bound, but not released either. */
    static boolean areReleased(Collection<Object> resources) {
        return resources.stream().noneMatch(BoundResources::isInUse);
    }

    private static boolean isInUse(Object resource) {
        return resource instanceof ResourceHolderSupport holder && holder.isSynchronizedWithTransaction();
    }

    /** Returns whether a resource is a connection or an entity manager, and not a producer of messages, for example. */
    static boolean isOfDatabase(Object resource) {
        return (HAS_JDBC && resource instanceof ConnectionHolder)
                || (HAS_JPA && resource instanceof EntityManagerHolder);
    }

    /** Returns whether the thread has no resource, or a connection that commits each statement by itself. */
    static boolean areNoneOrAutoCommit() {
        var all = all();
        return all.isEmpty() || (HAS_JDBC && all.stream().anyMatch(Jdbc::hasAutoCommit));
    }

    /** Returns whether the thread has such a connection, and no other resource. It then reads only committed data. */
    static boolean haveOnlyAutoCommit() {
        var all = all();
        return HAS_JDBC && !all.isEmpty() && all.stream().allMatch(Jdbc::hasAutoCommit);
    }

    private static final class Jdbc {
        /** Ignores the connection of a JPA transaction, because a question could take it from the pool. */
        static boolean hasAutoCommit(Object resource) {
            try {
                return resource instanceof ConnectionHolder holder
                        && holder.getConnectionHandle() instanceof SimpleConnectionHandle
                        && holder.getConnection().getAutoCommit();
            } catch (SQLException closed) {
                return false;
            }
        }
    }
}
