package io.concord.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;

/** Finds the type that Spring stores for a method: without {@code Optional}, future or {@code Mono}, and a list for a {@code Flux}. */
final class ResultTypes {
    /** Ends recursive bounds, such as {@code T extends Comparable<T>}. */
    static final int DEPTH_MAX = 6;

    private ResultTypes() {}

    static Type content(Method method, Class<?> target, boolean asynchronous) {
        if (KotlinDetector.isSuspendingFunction(method)) {
            return Object.class;
        }
        var type = returned(method, target);
        if (asynchronous) {
            var adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(method.getReturnType());
            var content = type.getGeneric();
            if (content.toClass() == Object.class || content.resolve() == Optional.class) {
                // Whether Spring unwraps this Optional depends on the annotation's "sync".
                return Object.class;
            }
            return adapter != null && adapter.isMultiValue()
                    ? ResolvableType.forClassWithGenerics(List.class, content).getType()
                    : content.getType();
        }
        return type.resolve() == Optional.class ? resolved(type.getGeneric(), 0).getType() : type.getType();
    }

    /** The bean's own method may declare a narrower type than that of its interface. */
    static ResolvableType returned(Method method, Class<?> target) {
        return resolved(ResolvableType.forMethodReturnType(AopUtils.getMostSpecificMethod(method, target), target), 0);
    }

    /** Replaces variables and wildcards by their arguments or upper bounds. */
    private static ResolvableType resolved(ResolvableType type, int depth) {
        if (type.getType() instanceof WildcardType wildcard && wildcard.getLowerBounds().length > 0) {
            return ResolvableType.forClass(Object.class);
        }
        var raw = type.toClass();
        var generics = type.getGenerics();
        if (generics.length == 0 || generics.length != raw.getTypeParameters().length || depth == DEPTH_MAX) {
            return ResolvableType.forClass(raw);
        }
        return ResolvableType.forClassWithGenerics(
                raw,
                Arrays.stream(generics).map(each -> resolved(each, depth + 1)).toArray(ResolvableType[]::new));
    }
}
