package io.concord.cache.codec.reflect;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The instance fields of a class and its superclasses, without those of the JDK.
 *
 * @param areAll whether they hold all the state of an object
 */
public record OwnFields(List<Field> readable, boolean areAll) {
    private static final ClassValue<OwnFields> KNOWN = new ClassValue<>() {
        @Override
        protected OwnFields computeValue(Class<?> type) {
            var all = ObjectShape.instanceFields(type);
            var readable = all.stream()
                    .filter(field -> !DeclaredTypes.isOfJdk(field.getDeclaringClass()) && field.trySetAccessible())
                    .toList();
            // Reflection hides the fields of some classes of the JDK.
            return new OwnFields(
                    readable, readable.size() == all.size() && (type == Object.class || !DeclaredTypes.isOfJdk(type)));
        }
    };

    public static OwnFields of(Class<?> type) {
        return KNOWN.get(type);
    }

    public Optional<Field> named(String name) {
        return readable.stream().filter(field -> field.getName().equals(name)).findFirst();
    }

    /** Returns null if there is no owner, or if it has no such field. */
    public static @Nullable Object read(@Nullable Object owner, String name) {
        return owner == null
                ? null
                : of(owner.getClass())
                        .named(name)
                        .map(field -> read(owner, field))
                        .orElse(null);
    }

    public static @Nullable Object read(Object owner, Field accessible) {
        try {
            return accessible.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
