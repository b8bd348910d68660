package io.concord.spring.boot.internal.refresh;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ReflectionUtils;

/** Recognises beans that can get values unnoticed: by a provider, the context, the environment or an expression, or after their creation. */
final class BeanLookups {
    private BeanLookups() {}

    /** @param factoryMethod the method with {@code @Bean}, which can also use the members of its class */
    static boolean arePossible(Class<?> type, @Nullable Method factoryMethod) {
        return hasLookup(type)
                || (factoryMethod != null
                        && (hasLookup(factoryMethod) || hasLookup(factoryMethod.getDeclaringClass())));
    }

    /**
     * Returns whether a class has a field for a value that it gets later, from wherever.
     *
     * @param dependencies the types of the beans that it was given
     */
    static boolean canKeepValues(Class<?> type, List<Class<?>> dependencies) {
        var fields = new ArrayList<Field>();
        ReflectionUtils.doWithFields(type, fields::add, field -> !Modifier.isStatic(field.getModifiers()));
        return fields.stream()
                .filter(field -> !field.isAnnotationPresent(Value.class) && !field.isAnnotationPresent(Autowired.class))
                .anyMatch(field -> !Modifier.isFinal(field.getModifiers())
                        || !(isValue(field.getType())
                                || dependencies.stream().anyMatch(field.getType()::isAssignableFrom)));
    }

    private static boolean isValue(Class<?> type) {
        return BeanUtils.isSimpleValueType(type) || type == Duration.class;
    }

    static boolean hasLookup(Class<?> type) {
        var fields = new ArrayList<Field>();
        ReflectionUtils.doWithFields(type, fields::add);
        var setters = Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
                .filter(method -> method.getName().startsWith("set"));
        return fields.stream().anyMatch(field -> isLookup(field, field.getType()))
                || Stream.concat(Arrays.stream(type.getDeclaredConstructors()), setters)
                        .anyMatch(BeanLookups::hasLookup);
    }

    private static boolean hasLookup(Executable code) {
        return hasExpression(code)
                || Arrays.stream(code.getParameters()).anyMatch(parameter -> isLookup(parameter, parameter.getType()));
    }

    private static boolean isLookup(AnnotatedElement element, Class<?> type) {
        return ObjectFactory.class.isAssignableFrom(type)
                || BeanFactory.class.isAssignableFrom(type)
                || PropertyResolver.class.isAssignableFrom(type)
                || type.getName().equals("jakarta.inject.Provider")
                || hasExpression(element);
    }

    private static boolean hasExpression(AnnotatedElement element) {
        var value = AnnotatedElementUtils.findMergedAnnotation(element, Value.class);
        return value != null && value.value().contains("#{");
    }
}
