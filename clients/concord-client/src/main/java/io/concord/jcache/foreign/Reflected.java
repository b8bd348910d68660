package io.concord.jcache.foreign;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An object of another provider. Its methods throw an {@link IllegalStateException} if that provider's version is different. */
record Reflected(@Nullable Object object) {
    /** Returns whether the object has this class or interface. */
    boolean is(String type) {
        return types().anyMatch(own -> own.getName().equals(type));
    }

    /** Calls the method through any type that permits it: a module may export only the interface. */
    Reflected call(String name, @Nullable Object... arguments) {
        var method = types().flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .filter(found -> found.getName().equals(name) && found.getParameterCount() == arguments.length)
                .filter(Method::trySetAccessible)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the method " + name + " is not accessible"));
        try {
            return new Reflected(method.invoke(object, arguments));
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException("the method " + name + " has failed", e);
        }
    }

    <T> T as(Class<T> type) {
        if (object == null || !type.isInstance(object)) {
            throw new IllegalStateException("a setting is not a " + type.getName());
        }
        return type.cast(object);
    }

    List<Reflected> elements() {
        Collection<?> elements = as(Collection.class);
        return elements.stream().map(Reflected::new).toList();
    }

    /** Returns the name of an enum's constant, or else an empty text. */
    String constant() {
        return object instanceof Enum<?> constant ? constant.name() : "";
    }

    String className() {
        return as(Object.class).getClass().getName();
    }

    private Stream<Class<?>> types() {
        return object == null ? Stream.empty() : withSupertypes(object.getClass());
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(Reflected::withSupertypes));
    }
}
