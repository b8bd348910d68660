package io.concord.cache.codec.filter;

import io.concord.cache.codec.reflect.HibernateValues;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The classes that {@code preset=shared} allows for a cache.
 *
 * @param condition tells whether the cache has that preset
 */
public record SharedPreset(MethodClasses classes, BooleanSupplier condition) {
    public static SharedPreset off() {
        return new SharedPreset(new MethodClasses(), () -> false);
    }

    public boolean isOn() {
        return condition.getAsBoolean();
    }

    /** See {@link AllowedSet#dependencyOf}. */
    @Nullable List<Class<?>> dependencyOf(Class<?> type) {
        return isOn() ? classes.dependencyOf(type) : null;
    }

    /** Returns whether the cache lacks the preset, and cached methods declare all these types. */
    boolean wouldAllow(Set<Class<?>> types) {
        if (isOn()) {
            return false;
        }
        // One of the types can be a subtype that declares the others.
        types.forEach(classes::dependencyOf);
        return classes.all().containsAll(types);
    }

    /** Like {@link #dependencyOf}, for a class that only an {@code ExtendedStream} may have. */
    @Nullable List<Class<?>> dependencyOfExtension(Class<?> type, AllowedSet allowed) {
        if (!isOn()) {
            return null;
        }
        return HibernateValues.isLazyForm(type)
                ? List.of()
                : classes.implementations().dependencyOf(type, allowed);
    }
}
