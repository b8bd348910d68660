package io.concord.spring;

import io.concord.jcache.api.DataAge;
import jakarta.persistence.EntityManager;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Notes in each {@code EntityManager} when it was opened. It returns entities of that age, also outside of a transaction. Loaded
 * only if spring-orm and JPA are present.
 *
 * @param given the application's own initializer
 */
record EntityManagers(@Nullable Consumer<EntityManager> given) implements Consumer<EntityManager> {
    private static final String OPENED = "io.concord.opened";

    /** Returns whether the bean is a factory of entity managers. */
    @SuppressWarnings("unchecked")
    static boolean watch(Object bean) {
        if (!(bean instanceof AbstractEntityManagerFactoryBean factory)) {
            return false;
        }
        var given = new DirectFieldAccessor(factory).getPropertyValue("entityManagerInitializer");
        if (!(given instanceof EntityManagers)) {
            factory.setEntityManagerInitializer(new EntityManagers((Consumer<EntityManager>) given));
        }
        return true;
    }

    @Override
    public void accept(EntityManager opened) {
        opened.setProperty(OPENED, System.nanoTime());
        if (given != null) {
            given.accept(opened);
        }
    }

    /** Returns the earlier of a time and the opening of the entity managers that Spring has bound to this thread. */
    static OptionalLong oldest(OptionalLong other) {
        var oldest = other;
        for (var resource : TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof EntityManagerHolder holder) {
                try {
                    oldest = DataAge.older(openedNanos(holder.getEntityManager()), oldest);
                } catch (IllegalStateException closedOrStateless) {
                    // It has no entities.
                }
            }
        }
        return oldest;
    }

    private static long openedNanos(EntityManager manager) {
        if (manager.getProperties().get(OPENED) instanceof Long nanos) {
            return nanos;
        }
        long estimated = DataAge.ofUnseenStart();
        manager.setProperty(OPENED, estimated);
        return estimated;
    }
}
