package io.concord.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;

/** Finds the classes that the signature of a cached method names for its keys and values. */
final class StoredTypes {
    private final Set<Type> found = new HashSet<>();
    private final Method specific;
    private final Class<?> target;

    private StoredTypes(Method specific, Class<?> target) {
        this.specific = specific;
        this.target = target;
    }

    /** @param operations those of Spring's annotations or XML; the annotations of JSR-107 are read here */
    static List<Type> of(Method method, Class<?> target, Collection<CacheOperation> operations) {
        var types = new StoredTypes(AopUtils.getMostSpecificMethod(method, target), target);
        try {
            operations.forEach(types::addOperation);
            types.addJCache(method);
            types.addJCache(types.specific);
        } catch (NoClassDefFoundError | TypeNotPresentException e) {
            // No key or value can have an absent class.
        }
        return List.copyOf(types.found);
    }

    /** Returns whether the key expression mentions the argument at this position. */
    static boolean keyMentions(CacheOperation operation, Method method, int index) {
        var names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        var name = names != null && index < names.length ? names[index] : null;
        return Pattern.compile("#([ap]" + index + "|" + name + ")\\b|\\bargs\\b(?!\\[)|\\bargs\\[" + index + "]")
                .matcher(operation.getKey())
                .find();
    }

    private void addOperation(CacheOperation operation) {
        if (operation instanceof CacheEvictOperation eviction && eviction.isCacheWide()) {
            return;
        }
        if (!(operation instanceof CacheEvictOperation) || operation.getKey().contains("#result")) {
            addResult();
        }
        for (int i = 0; i < specific.getParameterCount(); i++) {
            if (operation.getKey().isEmpty() || keyMentions(operation, specific, i)) {
                addParameter(i);
            }
        }
    }

    private void addJCache(Method method) {
        var result = method.getAnnotation(CacheResult.class);
        if (result != null) {
            addResult();
            if (!result.exceptionCacheName().isEmpty()) {
                found.addAll(List.of(result.cachedExceptions()));
                found.addAll(List.of(method.getExceptionTypes()));
            }
        } else if (!method.isAnnotationPresent(CachePut.class) && !method.isAnnotationPresent(CacheRemove.class)) {
            return;
        }
        var parameters = method.getParameters();
        boolean usesAll = Stream.of(parameters).noneMatch(each -> each.isAnnotationPresent(CacheKey.class));
        for (int i = 0; i < parameters.length; i++) {
            if (usesAll
                    || parameters[i].isAnnotationPresent(CacheKey.class)
                    || parameters[i].isAnnotationPresent(CacheValue.class)) {
                addParameter(i);
            }
        }
    }

    private void addResult() {
        var type = ResolvableType.forMethodReturnType(specific, target);
        boolean isPublisher = ReactiveAdapterRegistry.getSharedInstance().getAdapter(type.toClass()) != null;
        add(isPublisher ? type.getGeneric() : type, 0);
    }

    private void addParameter(int index) {
        var type = ResolvableType.forMethodParameter(specific, index, target);
        add(type.toClass().getName().equals("kotlin.coroutines.Continuation") ? type.getGeneric() : type, 0);
    }

    private void add(ResolvableType type, int depth) {
        if (type.isArray()) {
            add(type.getComponentType(), depth);
        } else if (depth <= ResultTypes.DEPTH_MAX) {
            found.add(type.toClass());
            Stream.of(type.getGenerics()).forEach(argument -> add(argument, depth + 1));
        }
    }
}
