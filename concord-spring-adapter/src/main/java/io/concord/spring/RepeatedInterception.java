package io.concord.spring;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;

/**
 * Hides a method's annotations from Spring's interceptor if it runs a second time for one call, as it does inside a client of OpenFeign. That
 * run is outside of Concord's advice, so its put would count as a change, and its hit would defeat a refresh.
 */
record RepeatedInterception(CacheOperationSource annotations, Predicate<Method> isRepeated)
        implements CacheOperationSource {
    static synchronized void prevent(Object interceptor, Predicate<Method> isRepeated) {
        if (interceptor instanceof CacheAspectSupport spring) {
            var annotations = annotationsOf(spring);
            if (annotations != null) {
                spring.setCacheOperationSource(new RepeatedInterception(annotations, isRepeated));
            }
        }
    }

    /** Returns the source that hides nothing. */
    static @Nullable CacheOperationSource annotationsOf(CacheAspectSupport spring) {
        var source = spring.getCacheOperationSource();
        return source instanceof RepeatedInterception hiding ? hiding.annotations : source;
    }

    @Override
    public boolean isCandidateClass(Class<?> type) {
        return annotations.isCandidateClass(type);
    }

    /** A pointcut asks this when it creates a proxy, which can happen during any call. */
    @Override
    public boolean hasCacheOperations(Method method, @Nullable Class<?> type) {
        return annotations.hasCacheOperations(method, type);
    }

    @Override
    public @Nullable Collection<CacheOperation> getCacheOperations(Method method, @Nullable Class<?> type) {
        return isRepeated.test(method) ? null : annotations.getCacheOperations(method, type);
    }
}
