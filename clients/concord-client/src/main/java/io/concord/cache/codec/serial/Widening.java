package io.concord.cache.codec.serial;

import io.concord.cache.codec.reflect.LazyParts;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts a stored value to the type that another release declares for it, if that loses no data. */
public final class Widening {
    private Widening() {}

    /** Returns the value itself if there is no such conversion. */
    public static Object to(Type type, Object value) {
        if (type instanceof Class<?> plain) {
            return number(MethodType.methodType(plain).wrap().returnType(), value);
        }
        if (type instanceof ParameterizedType generic
                && Set.<Type>of(List.class, Set.class, Collection.class).contains(generic.getRawType())
                && value instanceof Collection<?> elements
                && !LazyParts.isNotLoaded(value)) {
            Collection<@Nullable Object> copy =
                    generic.getRawType().equals(Set.class) ? new LinkedHashSet<>() : new ArrayList<>();
            elements.forEach(each -> copy.add(each == null ? null : to(generic.getActualTypeArguments()[0], each)));
            return copy.size() == elements.size() ? copy : value;
        }
        return value;
    }

    private static Object number(Class<?> box, Object value) {
        if (value instanceof Float number && box == Double.class) {
            return number.doubleValue();
        }
        if (value instanceof Byte || value instanceof Short || value instanceof Integer || value instanceof Long) {
            long number = ((Number) value).longValue();
            if (box == Long.class) {
                return number;
            }
            if (box == Integer.class && number == (int) number) {
                return (int) number;
            }
        }
        return value;
    }
}
