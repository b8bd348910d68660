package io.concord.jcache.codec;

import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * The classes of values that declared types open beyond their packages: their implementations in the same library, the hidden
 * nested classes of those, and the types of their fields. Safe for use by several threads.
 */
final class Implementations {
    /** These types run code or hold resources, so no declared type allows them. */
    private static final List<Class<?>> ACTIVE =
            List.of(InvocationHandler.class, ClassLoader.class, AutoCloseable.class, Runnable.class, Callable.class);

    private final Set<Class<?>> classes = new HashSet<>();

    /** The types that open their implementations. A mere superclass of a declared type opens none. */
    private final Set<Class<?>> declared = new HashSet<>();

    synchronized void declare(List<Type> types) {
        classes.addAll(DeclaredTypes.ofMethods(types));
        DeclaredTypes.namedBy(types).stream().filter(MethodClasses::isSpecific).forEach(declared::add);
    }

    /** @param allowed classes that other rules allow; their fields count if they implement a declared type */
    synchronized boolean contains(Class<?> type, Collection<Class<?>> allowed) {
        List<Type> found;
        do {
            found = allowed.stream()
                    .filter(each -> !classes.contains(each) && !DeclaredTypes.isOfJdk(each))
                    .filter(each -> declared.stream().anyMatch(supertype -> supertype.isAssignableFrom(each)))
                    .map(Type.class::cast)
                    .toList();
            declare(found);
        } while (!found.isEmpty());
        return contains(type);
    }

    private boolean contains(Class<?> type) {
        boolean isValue = Libraries.isValue(type);
        if (!isValue && (Gadgets.contains(type) || ACTIVE.stream().anyMatch(each -> each.isAssignableFrom(type)))) {
            return false;
        }
        if (!classes.contains(type) && (isValue || isImplementation(type) || isHelper(type))) {
            declare(List.of(type));
        }
        return classes.contains(type);
    }

    private boolean isImplementation(Class<?> type) {
        return !ComparedClass.comesWithJdk(type)
                && declared.stream().anyMatch(each -> each.isAssignableFrom(type) && Libraries.areSame(each, type));
    }

    /** No field declares the comparator of a sorted set, or the object that a class writes in its place. */
    private boolean isHelper(Class<?> type) {
        if (ComparedClass.comesWithJdk(type)
                || !Serializable.class.isAssignableFrom(type)
                || Modifier.isPublic(type.getModifiers())) {
            return false;
        }
        var owner = type.getEnclosingClass();
        return owner != null && contains(owner);
    }
}
