package io.concord.cache.codec.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a class that a {@code Comparison} needs.
 *
 * @param fields the fields that reflection may read, without transient ones and those of the JDK; for a record, in the order of
 *     its constructor
 * @param constants the constants of a class without {@code equals}; no copy equals them
 * @param methods the names of the methods that the class and its superclasses declare, except {@code Object}
 * @param content returns the data of a wrapper, such as the entity of a proxy; null for other classes
 */
public record ComparedClass(
        boolean isOfJdk,
        List<Field> fields,
        List<Field> constants,
        Set<String> methods,
        @Nullable Method content) {

    public static ComparedClass of(Class<?> type) {
        var classes = Stream.<Class<?>>iterate(type, each -> each != Object.class, Class::getSuperclass)
                .toList();
        var own = classes.stream().filter(each -> !comesWithJdk(each)).toList();
        var methods = (own.isEmpty() ? classes : own)
                .stream().flatMap(ComparedClass::methodNames).collect(Collectors.toUnmodifiableSet());
        var components = type.isRecord()
                ? Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList()
                : List.<String>of();
        var fields = ObjectShape.instanceFields(type).stream()
                .filter(field -> own.contains(field.getDeclaringClass()))
                .filter(field -> DeclaredTypes.isSerialized(field) && field.trySetAccessible())
                .sorted(Comparator.comparingInt(field -> components.indexOf(field.getName())))
                .toList();
        var constants = hasEquals(classes) || Comparator.class.isAssignableFrom(type)
                ? List.<Field>of()
                : own.stream()
                        .flatMap(each -> ObjectShape.constants(each).stream())
                        .filter(Field::trySetAccessible)
                        .toList();
        var content = own.stream()
                .flatMap(each -> Arrays.stream(each.getInterfaces()))
                .map(ComparedClass::contentOf)
                .filter(Objects::nonNull)
                .findFirst();
        return new ComparedClass(own.isEmpty(), fields, constants, methods, content.orElse(null));
    }

    public static boolean comesWithJdk(Class<?> type) {
        var loader = type.getClassLoader();
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    private static boolean hasEquals(List<Class<?>> classes) {
        return classes.stream().flatMap(ComparedClass::methodNames).anyMatch("equals"::equals);
    }

    private static Stream<String> methodNames(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods()).map(Method::getName);
    }

    /** None of these methods loads more than serialization does. */
    private static @Nullable Method contentOf(Class<?> implemented) {
        try {
            return switch (implemented.getName()) {
                case "org.hibernate.proxy.HibernateProxy", "org.apache.ibatis.executor.loader.WriteReplaceInterface" ->
                    implemented.getMethod("writeReplace");
                case "kotlin.Lazy" -> implemented.getMethod("getValue");
                case "com.google.common.collect.Multimap" -> implemented.getMethod("asMap");
                case "com.google.common.collect.Table" -> implemented.getMethod("rowMap");
                default -> null;
            };
        } catch (NoSuchMethodException e) {
            return null;
        }
    }

    /** Returns whether serialization writes another object instead, from which the class builds a new one. */
    public boolean isRebuilt() {
        return methods.contains("writeReplace");
    }

    public boolean hasOwnForm() {
        return isRebuilt() || methods.contains("writeObject") || methods.contains("writeExternal");
    }
}
