package io.concord.jcache.codec;

import java.util.Collection;
import java.util.function.BooleanSupplier;

/**
 * The classes that {@code preset=shared} allows for a cache.
 *
 * @param condition tells whether the cache has that preset
 */
public record SharedPreset(MethodClasses classes, BooleanSupplier condition) {
    static SharedPreset off() {
        return new SharedPreset(new MethodClasses(), () -> false);
    }

    boolean isOn() {
        return condition.getAsBoolean();
    }

    boolean declares(Class<?> type) {
        return isOn() && classes.contains(type);
    }

    /** Returns whether an {@link ExtendedStream} may have this class, besides those that are allowed already. */
    boolean extendsTo(Class<?> type, Collection<Class<?>> allowed) {
        return isOn()
                && (HibernateValues.isLazyForm(type)
                        || classes.implementations().contains(type, allowed));
    }
}
