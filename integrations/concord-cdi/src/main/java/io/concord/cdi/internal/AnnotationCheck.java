package io.concord.cdi.internal;

import io.concord.cache.codec.reflect.DeclaredTypes;
import jakarta.enterprise.inject.spi.Bean;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the cache annotations in the types of beans that CDI does not intercept. Thread-safe. */
final class AnnotationCheck {
    private final Set<Place> places = ConcurrentHashMap.newKeySet();

    /** @param bean null if the container does not create the object from its class, as for a producer or a Rest Client */
    private record Place(@Nullable Class<?> bean, Method method) {}

    void add(Bean<?> bean, boolean isManaged) {
        if (isManaged) {
            addHierarchy(bean.getBeanClass(), bean.getBeanClass());
            return;
        }
        for (var type : bean.getTypes()) {
            if ((type instanceof ParameterizedType generic ? generic.getRawType() : type) instanceof Class<?> raw) {
                addHierarchy(null, raw);
            }
        }
    }

    private void addHierarchy(@Nullable Class<?> bean, @Nullable Class<?> type) {
        if (type == null || DeclaredTypes.isOfJdk(type)) {
            return;
        }
        try {
            boolean isOfClass = isAnnotated(type);
            for (var method : type.getDeclaredMethods()) {
                if (!method.isSynthetic()
                        && (isAnnotated(method) || (isOfClass && Operation.takesAnnotationsOfClass(method)))) {
                    places.add(new Place(bean, method));
                }
            }
        } catch (LinkageError e) {
            // A bean of the server can name an absent class. That must not stop the deployment.
        }
        addHierarchy(bean, type.getSuperclass());
        Stream.of(type.getInterfaces()).forEach(above -> addHierarchy(bean, above));
    }

    /** Also looks into stereotypes and other annotations of the application. */
    private static boolean isAnnotated(AnnotatedElement place) {
        return Stream.of(place.getDeclaredAnnotations())
                .map(Annotation::annotationType)
                .anyMatch(type -> Operation.KINDS.contains(type)
                        || Operation.KINDS.stream().anyMatch(type::isAnnotationPresent));
    }

    /** @param isIntercepted takes the class of a bean, and a method of that class or a supertype */
    List<String> warnings(BiPredicate<Class<?>, Method> isIntercepted) {
        var warnings = new ArrayList<String>();
        for (var place : places) {
            var bean = place.bean();
            var subject = "The cache annotation of "
                    + place.method().getDeclaringClass().getName() + "."
                    + place.method().getName() + " has no effect";
            if (bean == null) {
                warnings.add(
                        subject
                                + " on an object that a producer or an extension creates, such as a Rest Client, or in a decorator. Move it to a method of a bean that calls the object.");
            } else if (implementations(bean, place.method()).stream()
                    .noneMatch(method -> isIntercepted.test(bean, method))) {
                warnings.add(
                        subject + " in the bean " + bean.getName()
                                + ": CDI does not pass it on from an interface, a superclass or a stereotype. Put it on the bean's own method.");
            }
        }
        return warnings;
    }

    /** Returns the methods that can override a method. Their parameters can be narrower if it is generic. */
    private static List<Method> implementations(@Nullable Class<?> type, Method method) {
        if (type == null) {
            return List.of(method);
        }
        var found = Stream.of(type.getDeclaredMethods())
                .filter(own -> !own.isSynthetic()
                        && own.getName().equals(method.getName())
                        && own.getParameterCount() == method.getParameterCount()
                        && IntStream.range(0, own.getParameterCount())
                                .allMatch(i ->
                                        method.getParameterTypes()[i].isAssignableFrom(own.getParameterTypes()[i])))
                .toList();
        return found.isEmpty() ? implementations(type.getSuperclass(), method) : found;
    }
}
