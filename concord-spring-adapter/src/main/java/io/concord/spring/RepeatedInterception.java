package io.concord.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;

/**
 * Hides a method's annotations from Spring's interceptor if it runs a second time for one call, as it does inside a client of OpenFeign. That
 * run has no {@link MethodCall}, so its put would count as a change, and its hit would defeat a refresh.
 *
 * <p>Spring does not show the arguments here. So a method that puts or evicts is skipped only if its bean is a proxy of the JDK. A class of the
 * application could call the same method of a client with another key. A skipped load is always safe.
 */
record RepeatedInterception(CacheAspectSupport spring, CacheOperationSource annotations)
        implements CacheOperationSource {
    static synchronized void prevent(Object interceptor) {
        if (interceptor instanceof CacheAspectSupport spring) {
            var annotations = annotationsOf(spring);
            if (annotations != null) {
                spring.setCacheOperationSource(new RepeatedInterception(spring, annotations));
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
        return isRepeated(method) ? null : annotations.getCacheOperations(method, type);
    }

    private boolean isRepeated(Method method) {
        var around = MethodCall.inBody();
        return around != null
                && around.source.aspect().equals(spring)
                && around.getMethod().equals(method)
                && (around.method().onlyLoads || around.getThis() instanceof Proxy);
    }
}
