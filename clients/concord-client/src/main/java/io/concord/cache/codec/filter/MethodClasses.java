package io.concord.cache.codec.filter;

import io.concord.cache.codec.reflect.DeclaredTypes;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The classes that the cached methods of one manager declare. They count for all its caches, because a resolver can choose any cache,
 * and applications put parts of a result into other caches. Safe for use by several threads.
 *
 * <p>The application has not chosen these types as a filter. So a type allows only the subtypes in its own package, and a type of the
 * JDK or an interface without methods allows none. Values can also have the {@link Implementations}.
 */
public final class MethodClasses {
    private final Set<Supplier<List<Type>>> known = ConcurrentHashMap.newKeySet();
    private final Queue<Supplier<List<Type>>> unread = new ConcurrentLinkedQueue<>();
    private final AllowedSet classes = new AllowedSet();
    private final Implementations implementations = new Implementations();

    /** Adds types. They are read on first need, so an application that needs none starts no slower. */
    public void declare(Supplier<List<Type>> types) {
        if (!known.contains(types)) {
            // In this order, a concurrent caller cannot return before the types count.
            unread.add(types);
            known.add(types);
        }
    }

    private void readDeclarations() {
        // A supplier stays in the queue until its classes count, so a concurrent caller reads it, too.
        for (var types = unread.peek(); types != null; types = unread.peek()) {
            var declared = types.get();
            classes.add(DeclaredTypes.ofMethods(declared), List.of());
            implementations.declare(declared);
            unread.remove(types);
        }
    }

    /** Returns the declared classes, and their subtypes that were found so far. */
    public Collection<Class<?>> all() {
        readDeclarations();
        return classes.classes();
    }

    Implementations implementations() {
        readDeclarations();
        return implementations;
    }

    /** See {@link AllowedSet#dependencyOf}. */
    @Nullable List<Class<?>> dependencyOf(Class<?> type) {
        readDeclarations();
        var ofSupertype = DeclaredTypes.isOfJdk(type) || Gadgets.contains(type)
                ? null
                : classes.dependencyOfAny(declared -> opens(declared, type));
        if (ofSupertype != null) {
            classes.addSubtype(type, ofSupertype, DeclaredTypes.ofMethods(List.of(type)));
        }
        return classes.dependencyOf(type);
    }

    private static boolean opens(Class<?> declared, Class<?> subtype) {
        return declared.isAssignableFrom(subtype)
                && declared.getPackageName().equals(subtype.getPackageName())
                && isSpecific(declared);
    }

    static boolean isSpecific(Class<?> declared) {
        try {
            return !declared.isInterface() || declared.getMethods().length > 0;
        } catch (NoClassDefFoundError e) {
            // It has a method, which names a class of an absent library.
            return true;
        }
    }
}
