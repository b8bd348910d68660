package io.concord.jcache.codec;

import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.Status;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Decides which classes a cache may deserialize: the types that its configuration declares, with the types of their fields; the
 * application's subtypes of these; the {@link MethodClasses}; value types and collections of the JDK and of common libraries; and classes that the
 * configured filter names. A class that the filter rejects is never allowed. Safe for use by several threads.
 *
 * <p>Writing uses the same list, so an undeclared class already fails in {@code put}. A writer to the cache can choose among the
 * subtypes on the reader's class path.
 */
final class AllowList {
    /** The declared types, the types of their fields, and all subtypes of these that were found so far. */
    private final Set<Class<?>> reachable = ConcurrentHashMap.newKeySet();

    private final ObjectInputFilter patterns;
    private final String filter;
    private final Predicate<Class<?>> ofMethods;

    /** Classes that were allowed so far. Refusals are not cached, because a subtype that is found later may declare the class. */
    private final Set<Class<?>> allowed = ConcurrentHashMap.newKeySet();

    /** The allowed classes that need an {@link ExtendedStream}. */
    private final Set<Class<?>> extensions = ConcurrentHashMap.newKeySet();

    private final SharedPreset preset;

    /** Creates a list without extensions, as keys need it. */
    AllowList(Class<?> declared, SerialSettings settings, Predicate<Class<?>> ofMethods) {
        this(declared, settings, ofMethods, SharedPreset.off());
    }

    AllowList(Class<?> declared, SerialSettings settings, Predicate<Class<?>> ofMethods, SharedPreset preset) {
        this.preset = preset;
        this.ofMethods = ofMethods;
        reachable.addAll(DeclaredTypes.reachableFrom(declared));
        patterns = settings.patterns();
        filter = settings.filter();
    }

    /** Returns whether a class may be read; for an array class, whether its elements may be read. */
    boolean allows(Class<?> type) {
        if (allowed.contains(type)) {
            return true;
        }
        var allows = decide(type);
        if (allows) {
            allowed.add(type);
        }
        return allows;
    }

    boolean hasSharedPreset() {
        return preset.isOn();
    }

    /** Returns whether the class is allowed, but needs an {@link ExtendedStream}. */
    boolean isExtension(Class<?> type) {
        return allows(type) && extensions.contains(element(type));
    }

    /** Returns whether the configured filter rejects this, because of a class or one of the filter's own limits. */
    boolean rejects(ObjectInputFilter.FilterInfo info) {
        return patterns.checkInput(info) == Status.REJECTED;
    }

    /** Returns why a class is refused, and the setting that allows it. */
    String refusalOf(Class<?> type) {
        return refusalOf(Set.of(element(type).getName()));
    }

    /** Returns why classes are refused, and the setting that allows them all. */
    String refusalOf(Set<String> names) {
        return (names.size() == 1 ? "the class " : "each of the classes ") + String.join(", ", names)
                + " is neither declared by the cache nor a value type of the JDK; declare the cache's types,"
                + " name it in the signature of a cached method and use preset=shared, or set"
                + " concord.client.serial-filter=" + String.join(";", names) + (filter.isBlank() ? "" : ";" + filter);
    }

    private boolean decide(Class<?> type) {
        var element = element(type);
        if (Proxy.isProxyClass(element)) {
            return Arrays.stream(element.getInterfaces()).allMatch(this::allows);
        }
        var status = patterns.checkInput(new Question(element));
        if (element.isPrimitive() || status != Status.UNDECIDED) {
            return status != Status.REJECTED;
        }
        return reachable.contains(element)
                || KnownTypes.contains(element)
                || isSubtypeOfReachable(element)
                || ofMethods.test(element)
                || extendTo(element);
    }

    private boolean extendTo(Class<?> type) {
        if (preset.extendsTo(type, allowed)) {
            extensions.add(type);
        }
        return extensions.contains(type);
    }

    /**
     * Returns whether the class is a subtype of a reachable one. Those include no types of the JDK, because every class is a
     * subtype of {@code Object}.
     */
    private boolean isSubtypeOfReachable(Class<?> type) {
        if (reachable.stream().noneMatch(each -> each.isAssignableFrom(type)) || Gadgets.contains(type)) {
            return false;
        }
        reachable.addAll(DeclaredTypes.reachableFrom(type));
        return true;
    }

    static Class<?> element(Class<?> type) {
        var element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        return element;
    }

    /** Asks a filter about a class alone, without limits. */
    record Question(Class<?> serialClass) implements ObjectInputFilter.FilterInfo {
        @Override
        public long arrayLength() {
            return -1;
        }

        @Override
        public long depth() {
            return 1;
        }

        @Override
        public long references() {
            return 1;
        }

        @Override
        public long streamBytes() {
            return 1;
        }
    }
}
