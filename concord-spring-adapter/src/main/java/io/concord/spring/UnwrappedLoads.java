package io.concord.spring;

import java.lang.StackWalker.StackFrame;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import org.springframework.aop.SpringProxy;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.util.ReflectionUtils;

/**
 * Recognizes the put of a {@code @Cacheable} method from the stack, if its class proxy has no {@link MethodCall}. That takes
 * microseconds. Otherwise the put might be a change, and would evict the local values of all other instances.
 */
final class UnwrappedLoads {
    private static final StackWalker WALKER =
            StackWalker.getInstance(Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE), 18);

    /** For a proxy's class, the names of the methods that load, and have no overload that puts. */
    private static final ClassValue<Set<String>> LOADING = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> proxy) {
            var names = methodsWith(CacheableOperation.class, proxy.getSuperclass());
            names.removeAll(methodsWith(CachePutOperation.class, proxy.getSuperclass()));
            return names;
        }
    };

    private UnwrappedLoads() {}

    /** Returns whether the put that this thread makes is certainly a load. */
    static boolean isLoad() {
        return WALKER.walk(stack -> {
            var frames = stack.iterator();
            return isCalledByInterceptor(frames) && isInLoadingMethod(frames);
        });
    }

    /** Any other code in between may be a method's body or a callback, which puts for its own reasons. */
    private static boolean isCalledByInterceptor(Iterator<StackFrame> frames) {
        while (frames.hasNext()) {
            var type = frames.next().getDeclaringClass();
            if (!type.getPackageName().equals(UnwrappedLoads.class.getPackageName())
                    && !type.getPackageName().startsWith("org.springframework.cache.")) {
                return false;
            }
            if (type == CacheInterceptor.class) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInLoadingMethod(Iterator<StackFrame> frames) {
        while (frames.hasNext()) {
            var frame = frames.next();
            if (SpringProxy.class.isAssignableFrom(frame.getDeclaringClass())) {
                return LOADING.get(frame.getDeclaringClass()).contains(frame.getMethodName());
            }
        }
        return false;
    }

    private static Set<String> methodsWith(Class<? extends CacheOperation> kind, Class<?> target) {
        var source = new AnnotationCacheOperationSource(false);
        var names = new HashSet<String>();
        ReflectionUtils.doWithMethods(target, method -> {
            var operations = source.getCacheOperations(method, target);
            if (operations != null && operations.stream().anyMatch(kind::isInstance)) {
                names.add(method.getName());
            }
        });
        return names;
    }
}
