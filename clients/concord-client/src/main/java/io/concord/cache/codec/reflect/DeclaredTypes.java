package io.concord.cache.codec.reflect;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the application's classes that a type declares: the type itself, its superclasses, the types of its fields with their
 * type arguments and bounds, the permitted subclasses of a sealed type, and recursively those that these declare.
 */
public final class DeclaredTypes {
    private final Set<Class<?>> found = new LinkedHashSet<>();
    private final Set<Class<?>> named = new LinkedHashSet<>();
    private final Set<TypeVariable<?>> variables = new LinkedHashSet<>();
    private final Set<Class<?>> serializableOfJdk = new LinkedHashSet<>();

    private DeclaredTypes() {}

    /** Like {@link #reachableFrom}, but without classes that occur only as superclasses. */
    public static Set<Class<?>> namedBy(List<Type> declared) {
        var types = new DeclaredTypes();
        declared.forEach(types::addType);
        types.found.retainAll(types.named);
        return types.found;
    }

    /** Like {@link #reachableFrom}, but includes the serializable classes of the JDK that are named, such as {@code URL}. */
    public static Set<Class<?>> ofMethods(List<Type> declared) {
        var types = new DeclaredTypes();
        declared.forEach(types::addType);
        types.found.addAll(types.serializableOfJdk);
        return types.found;
    }

    public static Set<Class<?>> reachableFrom(Type type) {
        var types = new DeclaredTypes();
        types.addType(type);
        return Set.copyOf(types.found);
    }

    /** Returns whether the class comes with the JDK. The fields of such a class declare nothing about an application. */
    public static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.") || type.getName().startsWith("javax.");
    }

    private void addType(Type type) {
        if (type instanceof Class<?> declared) {
            named.add(Classes.element(declared));
            add(declared);
        } else if (type instanceof ParameterizedType generic) {
            addType(generic.getRawType());
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::addType);
        } else if (type instanceof GenericArrayType array) {
            addType(array.getGenericComponentType());
        } else if (type instanceof WildcardType wildcard) {
            Arrays.stream(wildcard.getUpperBounds()).forEach(this::addType);
        } else if (type instanceof TypeVariable<?> variable && variables.add(variable)) {
            Arrays.stream(variable.getBounds()).forEach(this::addType);
        }
    }

    private void add(Class<?> type) {
        if (type.isArray()) {
            add(type.getComponentType());
        } else if (isOfJdk(type)) {
            if (!type.isInterface() && Serializable.class.isAssignableFrom(type)) {
                serializableOfJdk.add(type);
            }
        } else if (!type.isPrimitive() && found.add(type)) {
            try {
                addPartsOf(type);
            } catch (NoClassDefFoundError | TypeNotPresentException e) {
                // A field has the type of an absent library. That must not fail the values of other classes.
            }
        }
    }

    private void addPartsOf(Class<?> type) {
        if (type.getSuperclass() != null) {
            add(type.getSuperclass());
        }
        if (type.getGenericSuperclass() instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(this::addType);
        }
        if (type.isSealed()) {
            Arrays.stream(type.getPermittedSubclasses()).forEach(this::add);
        }
        Arrays.stream(type.getDeclaredFields())
                .filter(DeclaredTypes::isSerialized)
                .map(Field::getGenericType)
                .forEach(this::addType);
    }

    public static boolean isSerialized(Field field) {
        return !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers());
    }
}
