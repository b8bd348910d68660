package io.concord.cache.codec.filter;

import static java.util.Objects.requireNonNull;

import io.concord.cache.codec.reflect.ComparedClass;
import io.concord.cache.codec.reflect.DeclaredTypes;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The classes of values that declared types open beyond their packages: their implementations in the same library, the hidden
 * nested classes of those, and the types of their fields. Safe for use by several threads.
 */
final class Implementations {
    /** These types run code or hold resources, so no declared type allows them. */
    private static final List<Class<?>> ACTIVE =
            List.of(InvocationHandler.class, ClassLoader.class, AutoCloseable.class, Runnable.class, Callable.class);

    private final AllowedSet classes = new AllowedSet();

    /** The types that open their implementations. A mere superclass of a declared type opens none. */
    private final AllowedSet declared = new AllowedSet();

    synchronized void declare(List<Type> types) {
        classes.add(DeclaredTypes.ofMethods(types), List.of());
        declared.add(specific(types), List.of());
    }

    private void addSubtype(Class<?> type, List<Class<?>> dependency) {
        classes.addSubtype(type, dependency, DeclaredTypes.ofMethods(List.of(type)));
        declared.add(specific(List.of(type)), AllowedSet.join(dependency, List.of(type)));
    }

    private static List<Class<?>> specific(List<Type> types) {
        return DeclaredTypes.namedBy(types).stream()
                .filter(MethodClasses::isSpecific)
                .toList();
    }

    /**
     * See {@link AllowedSet#dependencyOf}.
     *
     * @param allowed classes that other rules allow; their fields count if they implement a declared type
     */
    synchronized @Nullable List<Class<?>> dependencyOf(Class<?> type, AllowedSet allowed) {
        for (boolean hasGrown = true; hasGrown; ) {
            hasGrown = false;
            for (var each : allowed.classes()) {
                var ofSupertype = classes.dependencyOf(each) != null || DeclaredTypes.isOfJdk(each)
                        ? null
                        : declared.dependencyOfAny(supertype -> supertype.isAssignableFrom(each));
                if (ofSupertype != null) {
                    addSubtype(each, AllowedSet.join(ofSupertype, requireNonNull(allowed.dependencyOf(each))));
                    hasGrown = true;
                }
            }
        }
        return dependencyOf(type);
    }

    private @Nullable List<Class<?>> dependencyOf(Class<?> type) {
        boolean isValue = Libraries.isValue(type);
        if (!isValue && (Gadgets.contains(type) || ACTIVE.stream().anyMatch(each -> each.isAssignableFrom(type)))) {
            return null;
        }
        if (classes.dependencyOf(type) == null) {
            List<Class<?>> dependency = isValue ? List.of() : ofSupertypeOrOwner(type);
            if (dependency != null) {
                addSubtype(type, dependency);
            }
        }
        return classes.dependencyOf(type);
    }

    /** No field declares the comparator of a sorted set, or the object that a class writes in its place. So their owner allows them. */
    private @Nullable List<Class<?>> ofSupertypeOrOwner(Class<?> type) {
        if (ComparedClass.comesWithJdk(type)) {
            return null;
        }
        var ofSupertype =
                declared.dependencyOfAny(each -> each.isAssignableFrom(type) && Libraries.areSame(each, type));
        if (ofSupertype != null
                || !Serializable.class.isAssignableFrom(type)
                || Modifier.isPublic(type.getModifiers())) {
            return ofSupertype;
        }
        var owner = type.getEnclosingClass();
        var ofOwner = owner == null ? null : dependencyOf(owner);
        return ofOwner == null ? null : AllowedSet.join(ofOwner, List.of(owner));
    }
}
