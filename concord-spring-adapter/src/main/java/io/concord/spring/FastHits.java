package io.concord.spring;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.interceptor.SimpleKeyGenerator;
import org.springframework.cache.support.NullValue;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.log.LogAccessor;

/**
 * Answers the local hits of one {@code @Cacheable} method without Spring's interceptor, which takes most of a hit's time. A method
 * qualifies only if Spring would run no code of the application for a hit.
 */
record FastHits(
        SimpleCacheResolver resolver,
        String cacheName,
        Function<@Nullable Object[], @Nullable Object> keys,
        boolean isOptional) {
    private static final LogAccessor SPRING_LOG = new LogAccessor(CacheInterceptor.class);

    /** Call it only after the application's start, because it asks for the cache manager. */
    static Optional<FastHits> of(CachedMethod method, Method called) {
        if (method.interceptor() instanceof CacheInterceptor spring
                && spring.getClass() == CacheInterceptor.class
                && method.operations.size() == 1
                && method.operations.iterator().next() instanceof CacheableOperation load
                && isPlain(load)
                && isPlain(called)
                && !method.isAsynchronous
                && spring.getCacheResolver() instanceof SimpleCacheResolver resolver
                && resolver.getClass() == SimpleCacheResolver.class
                && !method.mayHaveDecorator()) {
            var name = load.getCacheNames().iterator().next();
            return Optional.ofNullable(keys(load.getKey(), spring, method.specific))
                    .map(keys -> new FastHits(resolver, name, keys, called.getReturnType() == Optional.class));
        }
        return Optional.empty();
    }

    /** Spring refuses each call of a method that has both {@code sync} and {@code unless}. */
    private static boolean isPlain(CacheableOperation load) {
        return load.getCacheNames().size() == 1
                && (load.getCondition() + load.getCacheManager() + load.getCacheResolver() + load.getKeyGenerator())
                        .isEmpty()
                && (!load.isSync() || Objects.toString(load.getUnless(), "").isEmpty());
    }

    private static boolean isPlain(Method method) {
        var type = method.getReturnType();
        return !method.isVarArgs()
                && !method.isBridge()
                && !KotlinDetector.isSuspendingFunction(method)
                && !Future.class.isAssignableFrom(type)
                && (!CachedMethod.HAS_REACTOR
                        || ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) == null);
    }

    private static @Nullable Function<@Nullable Object[], @Nullable Object> keys(
            String expression, CacheInterceptor spring, Method method) {
        if (expression.isEmpty()) {
            return spring.getKeyGenerator().getClass() == SimpleKeyGenerator.class
                    ? SimpleKeyGenerator::generateKey
                    : null;
        }
        if (List.of("#root", "#this", "#result").contains(expression)) {
            return null;
        }
        var names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        // If a parameter has a name such as p0, the last meaning counts.
        for (int i = method.getParameterCount() - 1; i >= 0; i--) {
            int index = i;
            if (expression.equals("#p" + i)
                    || expression.equals("#a" + i)
                    || (names != null && expression.equals("#" + names[i]))) {
                return arguments -> arguments[index];
            }
        }
        return null;
    }

    /** Returns the stored form of the value; null if the call must go through Spring's interceptor. */
    @Nullable Object find(@Nullable Object[] arguments) {
        if (MethodCall.current() != null
                || !(resolver.getCacheManager().getCache(cacheName) instanceof ConcordSpringCache cache)
                || !cache.hasPlainHits
                || FollowedLoads.current() != null
                || SPRING_LOG.isTraceEnabled()) {
            return null;
        }
        try {
            var key = keys.apply(arguments);
            return key == null ? null : cache.calls.find(key);
        } catch (RuntimeException e) {
            // The interceptor repeats the read, and gives the failure to the application's error handler.
            return null;
        }
    }

    /** Converts a value of {@link #find} as Spring does. */
    @Nullable Object result(Object stored) {
        var value = stored instanceof NullValue ? null : stored;
        return isOptional && !(value instanceof Optional) ? Optional.ofNullable(value) : value;
    }
}
