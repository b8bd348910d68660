package io.concord.cache.objects;

import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.OwnFields;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the data of Spring Data's interface projections and of JPA's tuples, by reflection. It calls no getter of a projection,
 * because that could run a bean, or load lazily through the session of another thread.
 */
final class Projections {
    private static final Pattern GETTER = Pattern.compile("(?:get|is)(\\p{Lu})(.*)");

    /** Without its group, the expression uses the whole target. */
    private static final Pattern TARGET = Pattern.compile("\\btarget\\b(?:[?]?[.](\\w+))?");

    private static final ClassValue<Optional<Class<?>>> TUPLE = new ClassValue<>() {
        @Override
        protected Optional<Class<?>> computeValue(Class<?> type) {
            return implemented(type, "jakarta.persistence.Tuple");
        }
    };

    private static final ClassValue<Map<String, Class<?>>> PROPERTIES = new ClassValue<>() {
        @Override
        protected Map<String, Class<?>> computeValue(Class<?> view) {
            var properties = new TreeMap<String, Class<?>>();
            for (var method : view.getMethods()) {
                if (Modifier.isAbstract(method.getModifiers()) && method.getReturnType() != void.class) {
                    addProperties(method, properties);
                }
            }
            return properties;
        }
    };

    private Projections() {}

    /** Returns the map, tuple or entity behind a projection; null for any other object. */
    static @Nullable Object targetOf(Object object) {
        if (!(object instanceof Proxy)
                || implemented(object.getClass(), "org.springframework.data.projection.TargetAware")
                        .isEmpty()) {
            return null;
        }
        var advised = OwnFields.read(Proxy.getInvocationHandler(object), "advised");
        return OwnFields.read(OwnFields.read(advised, "targetSource"), "target");
    }

    /** Returns the interface of a projection. */
    static Class<?> viewOf(Object projection) {
        return projection.getClass().getInterfaces()[0];
    }

    /** Returns the properties that an interface reads from its target, each with the interface of a nested projection or {@code Object}. */
    static Map<String, Class<?>> propertiesOf(Class<?> view) {
        return PROPERTIES.get(view);
    }

    /** Returns the values that a projection shows; null unless each is a stored field or an entry of the target. */
    static @Nullable Map<String, @Nullable Object> shownBy(Class<?> view, Object target) {
        if (view.isInstance(target) || target instanceof Collection) {
            return null;
        }
        var shown = new LinkedHashMap<String, @Nullable Object>();
        for (var name : propertiesOf(view).keySet()) {
            if (target instanceof Map<?, ?> map && map.containsKey(name)) {
                shown.put(name, map.get(name));
                continue;
            }
            var field = OwnFields.of(target.getClass()).named(name).filter(DeclaredTypes::isSerialized);
            if (field.isEmpty()) {
                return null;
            }
            shown.put(name, OwnFields.read(target, field.get()));
        }
        return shown;
    }

    /** Returns the values of a tuple by their aliases or positions; null for any other object. A tuple's fields lead to the whole mapping. */
    static @Nullable Map<String, @Nullable Object> columnsOf(Object object) throws ReflectiveOperationException {
        var name = object.getClass().getName();
        var tuple = name.startsWith("org.springframework.data.") && name.endsWith("TupleBackedMap")
                ? OwnFields.read(object, "tuple")
                : object;
        var type = tuple == null ? null : TUPLE.get(tuple.getClass()).orElse(null);
        if (type == null) {
            return null;
        }
        var values = (Object[]) type.getMethod("toArray").invoke(tuple);
        var elements = (List<?>) type.getMethod("getElements").invoke(tuple);
        var aliasOf = Class.forName("jakarta.persistence.TupleElement", false, type.getClassLoader())
                .getMethod("getAlias");
        var columns = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < values.length; i++) {
            var alias = i < elements.size() ? (String) aliasOf.invoke(elements.get(i)) : null;
            columns.put(alias == null || columns.containsKey(alias) ? "#" + i : alias, values[i]);
        }
        return columns;
    }

    private static Optional<Class<?>> implemented(Class<?> type, String name) {
        return Arrays.stream(type.getInterfaces())
                .filter(each -> each.getName().equals(name))
                .findFirst();
    }

    private static void addProperties(Method getter, Map<String, Class<?>> properties) {
        for (var annotation : getter.getAnnotations()) {
            if (annotation.annotationType().getName().equals("org.springframework.beans.factory.annotation.Value")) {
                TARGET.matcher(annotation.toString())
                        .results()
                        .forEach(use ->
                                properties.put(property(Objects.requireNonNullElse(use.group(1), "")), Object.class));
                return;
            }
        }
        properties.putIfAbsent(property(getter.getName()), nestedView(getter.getGenericReturnType()));
    }

    private static String property(String method) {
        var getter = GETTER.matcher(method);
        return getter.matches() ? getter.group(1).toLowerCase(Locale.ROOT) + getter.group(2) : method;
    }

    private static Class<?> nestedView(Type type) {
        if (type instanceof ParameterizedType container && container.getActualTypeArguments().length == 1) {
            return nestedView(container.getActualTypeArguments()[0]);
        }
        return type instanceof Class<?> plain && plain.isInterface() && !DeclaredTypes.isOfJdk(plain)
                ? plain
                : Object.class;
    }
}
