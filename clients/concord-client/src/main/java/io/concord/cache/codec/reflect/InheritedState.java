package io.concord.cache.codec.reflect;

import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a serializable class inherits from a class that is not, such as the id in the base class of an entity. Java
 * serialization silently resets them.
 *
 * @param blank creates an object as Java serialization does
 */
public record InheritedState(Constructor<?> blank, List<Field> fields) {
    private static final Set<String> HOOKS =
            Set.of("writeObject", "readObject", "writeReplace", "readResolve", "writeExternal");

    /** Returns nothing if the class has no such fields, or controls its serialized form. */
    static Optional<InheritedState> of(Class<?> type) {
        var base = type;
        while (Serializable.class.isAssignableFrom(base)) {
            base = base.getSuperclass();
        }
        if (DeclaredTypes.isOfJdk(base) || hasOwnForm(type)) {
            return Optional.empty();
        }
        var fields = ObjectShape.instanceFields(base).stream()
                .filter(field -> DeclaredTypes.isSerialized(field) && field.trySetAccessible())
                .toList();
        try {
            return fields.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new InheritedState(ObjectShape.blank(type, base), fields));
        } catch (ReflectiveOperationException e) {
            throw new CacheException(
                    type.getName() + " cannot be read again; let " + base.getName() + " implement Serializable", e);
        }
    }

    static boolean hasOwnForm(@Nullable Class<?> type) {
        return type != null
                && (Arrays.stream(type.getDeclaredMethods()).anyMatch(method -> HOOKS.contains(method.getName()))
                        || hasOwnForm(type.getSuperclass()));
    }

    /** Returns whether Java serialization would lose data of this object. Locks and the like are no data. */
    public boolean isLostBy(Object object) throws ReflectiveOperationException {
        var reset = blank.newInstance();
        for (var field : fields) {
            if (field.get(object) instanceof Serializable value
                    && (HibernateValues.isCollection(value)
                            || LazyParts.isNotLoaded(value)
                            || !Objects.deepEquals(field.get(reset), value))) {
                return true;
            }
        }
        return false;
    }
}
