package io.concord.cache.codec.reflect;

import io.concord.jcache.api.UndecodableException;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * The constructor and the accessors of a record, or of a data class of Kotlin.
 *
 * <p>In a module, the package of the record must be open to the client. Components can be renamed, but not reordered.
 */
public record RecordShape(Constructor<?> constructor, List<Method> accessors) {
    private static final String KOTLIN = "kotlin.Metadata";

    /** Returns whether values of this class are written by their components. */
    public static boolean isRecord(Class<?> type) {
        return type.isRecord() || (!Serializable.class.isAssignableFrom(type) && isDataClass(type));
    }

    /**
     * Returns whether a data class has a component without a plain accessor: Kotlin renames those of value classes and internal
     * properties. Such a key has no stored form in a shared cache.
     */
    public static boolean lacksComponents(Class<?> type) {
        if (type.isRecord() || !isRecord(type)) {
            return false;
        }
        var components =
                dataComponents(type).stream().map(Method::getReturnType).toArray();
        return Arrays.stream(type.getDeclaredConstructors())
                .noneMatch(each -> Arrays.equals(each.getParameterTypes(), components));
    }

    private static boolean isDataClass(Class<?> type) {
        return Arrays.stream(type.getAnnotations())
                        .anyMatch(each -> each.annotationType().getName().equals(KOTLIN))
                && !dataComponents(type).isEmpty();
    }

    /**
     * Returns the methods {@code component1()}, {@code component2()} and so on, which Kotlin generates for the parameters of the
     * constructor.
     */
    private static List<Method> dataComponents(Class<?> type) {
        var components = new ArrayList<Method>();
        try {
            while (true) {
                components.add(type.getDeclaredMethod("component" + (components.size() + 1)));
            }
        } catch (NoSuchMethodException last) {
            return components;
        }
    }

    public static RecordShape of(Class<?> type) {
        var accessors = type.isRecord()
                ? Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getAccessor)
                        .toList()
                : dataComponents(type);
        try {
            var constructor = type.getDeclaredConstructor(
                    accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            accessors.forEach(accessor -> accessor.setAccessible(true));
            return new RecordShape(constructor, accessors);
        } catch (InaccessibleObjectException | NoSuchMethodException e) {
            throw new CacheException(
                    "the record " + type.getName() + " cannot be accessed by reflection; open its package", e);
        }
    }

    public List<@Nullable Object> components(Object record) {
        var components = new ArrayList<@Nullable Object>();
        for (var accessor : accessors) {
            try {
                components.add(accessor.invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new CacheException("a component of a key cannot be read: " + accessor, e);
            }
        }
        return components;
    }

    public Object make(List<? extends @Nullable Object> components) {
        try {
            var arguments = components.toArray();
            for (int i = 0; i < Math.min(arguments.length, accessors.size()); i++) {
                var accessor = accessors.get(i);
                arguments[i] = Containers.as(accessor.getReturnType(), accessor.getGenericReturnType(), arguments[i]);
            }
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new UndecodableException(
                    "the record " + constructor.getDeclaringClass().getName()
                            + " does not accept the components of the key",
                    e);
        }
    }
}
