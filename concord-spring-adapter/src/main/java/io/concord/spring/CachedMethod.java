package io.concord.spring;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodClassKey;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/** Answers questions about the annotations of a called method. */
final class CachedMethod {
    private static final Map<MethodClassKey, Boolean> OF_ASYNC = new ConcurrentReferenceHashMap<>();
    private static final Map<MethodClassKey, List<Integer>> KEY_ARGUMENTS = new ConcurrentReferenceHashMap<>();

    private CachedMethod() {}

    static boolean isOfAsync(MethodCall call) {
        var type = targetClass(call);
        return OF_ASYNC.computeIfAbsent(
                new MethodClassKey(call.getMethod(), type),
                key -> AnnotatedElementUtils.hasAnnotation(type, Async.class)
                        || AnnotatedElementUtils.hasAnnotation(
                                AopUtils.getMostSpecificMethod(call.getMethod(), type), Async.class));
    }

    static boolean hasCachePut(MethodCall call) {
        return operations(call).stream().anyMatch(CachePutOperation.class::isInstance);
    }

    static boolean onlyLoads(MethodCall call) {
        return operations(call).stream().allMatch(CacheableOperation.class::isInstance);
    }

    static boolean isSync(MethodCall call) {
        return operations(call).stream().anyMatch(each -> each instanceof CacheableOperation load && load.isSync());
    }

    /** Returns whether the application may have code between Spring and the caches. Such code may handle their failures. */
    static boolean mayHaveDecorator(MethodCall call) {
        if (!(call.aspect() instanceof CacheAspectSupport spring)) {
            return false;
        }
        var beans = call.beans();
        return operations(call).stream().anyMatch(each -> {
            var name = each.getCacheResolver().isEmpty() ? each.getCacheManager() : each.getCacheResolver();
            return !returnsConcordsCaches(
                    name.isEmpty()
                            ? spring.getCacheResolver()
                            : beans != null && beans.containsBean(name) ? beans.getBean(name) : null);
        });
    }

    private static boolean returnsConcordsCaches(@Nullable Object source) {
        if (source instanceof AbstractCacheResolver resolver) {
            var resolve =
                    ClassUtils.getMethod(source.getClass(), "resolveCaches", CacheOperationInvocationContext.class);
            return resolve.getDeclaringClass() == AbstractCacheResolver.class
                    && returnsConcordsCaches(resolver.getCacheManager());
        }
        return source != null
                && (source.getClass() == ConcordCacheManager.class || source.getClass() == ConcordJCacheManager.class);
    }

    /** Returns the positions of the arguments that the key expression of a load mentions. */
    static List<Integer> keyArguments(MethodCall call) {
        var type = targetClass(call);
        return KEY_ARGUMENTS.computeIfAbsent(new MethodClassKey(call.getMethod(), type), key -> {
            var names = new DefaultParameterNameDiscoverer()
                    .getParameterNames(AopUtils.getMostSpecificMethod(call.getMethod(), type));
            return IntStream.range(0, call.getArguments().length)
                    .filter(i -> keyMentions(call, i, names != null && i < names.length ? names[i] : null))
                    .boxed()
                    .toList();
        });
    }

    private static boolean keyMentions(MethodCall call, int index, @Nullable String name) {
        var mention =
                Pattern.compile("#([ap]" + index + "|" + name + ")\\b|\\bargs\\b(?!\\[)|\\bargs\\[" + index + "]");
        return operations(call).stream()
                .filter(CacheableOperation.class::isInstance)
                .anyMatch(load -> mention.matcher(load.getKey()).find());
    }

    private static Collection<CacheOperation> operations(MethodCall call) {
        var source = call.aspect() instanceof CacheAspectSupport spring ? spring.getCacheOperationSource() : null;
        var operations = source == null ? null : source.getCacheOperations(call.getMethod(), targetClass(call));
        return operations == null ? List.of() : operations;
    }

    private static Class<?> targetClass(MethodCall call) {
        var target = call.getThis();
        return target == null ? call.getMethod().getDeclaringClass() : AopProxyUtils.ultimateTargetClass(target);
    }
}
