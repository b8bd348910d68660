package io.concord.spring;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.TargetClassAware;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AbstractBeanFactoryPointcutAdvisor;
import org.springframework.aop.support.AbstractGenericPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.core.KotlinDetector;
import org.springframework.util.function.SingletonSupplier;

/** Takes the place of Spring's cache interceptor in the application's proxies, and runs it within a {@link MethodCall}. */
final class CacheAdvice implements MethodInterceptor {
    private static final int KNOWN_MAX = 1_024;

    private final SingletonSupplier<CachedMethod.Source> methods;
    private final CallerContext context;

    /** By the identity hashes of the method and the class. A lost or replaced element only repeats the lookup. */
    private final @Nullable Known[] known = new Known[KNOWN_MAX];

    private final Map<CachedMethod, Optional<FastHits>> fastHits = new ConcurrentHashMap<>();

    // Copies from the supplier, which a hit reaches sooner.
    private volatile CachedMethod.@Nullable Source knownSource;
    private volatile @Nullable MethodInterceptor knownInterceptor;

    /** The few facts about a cached method that a hit needs. */
    private record Known(
            Method method,
            @Nullable Class<?> target,
            boolean isAsynchronous,
            boolean onlyLoads,
            @Nullable FastHits hits) {}

    private CacheAdvice(Supplier<Object> spring, @Nullable BeanFactory beans) {
        this.methods = SingletonSupplier.of(() -> new CachedMethod.Source(
                (AbstractCacheInvoker) spring.get(), beans, new ConcurrentHashMap<>(), new AtomicReference<>()));
        this.context = new CallerContext(beans);
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        var source = knownSource;
        var interceptor = knownInterceptor;
        if (source == null || interceptor == null) {
            source = methods.obtain();
            interceptor = (MethodInterceptor) source.aspect();
            var aspect = source.aspect();
            RepeatedInterception.prevent(aspect, method -> MethodCall.isRepeated(aspect, method));
            knownSource = source;
            knownInterceptor = interceptor;
        }
        var method = lookUp(invocation, source);
        var hits = method.hits();
        if (hits != null) {
            var stored = hits.find(invocation.getArguments());
            if (stored != null) {
                return hits.result(stored);
            }
        }
        var call = method.isAsynchronous() ? asynchronousCall(invocation, source) : new MethodCall(invocation, source);
        try {
            return call.intercept(method.onlyLoads() ? interceptor : call.changing(interceptor));
        } catch (Exception e) {
            var check = call.check();
            var hit = check == null ? null : check.failed(call.name(), e);
            if (hit == null) {
                throw e;
            }
            try {
                return HitReplay.resultOf(call, hit);
            } catch (CompletionException noHit) {
                throw e;
            }
        }
    }

    private MethodCall asynchronousCall(MethodInvocation invocation, CachedMethod.Source source) {
        if (!CachedMethod.HAS_REACTOR) {
            return new AsynchronousCall(invocation, source, context);
        }
        return KotlinDetector.isSuspendingFunction(invocation.getMethod())
                ? new SuspendingCall(invocation, source, context)
                : new ReactiveCall(invocation, source, context);
    }

    // Justification: a proxy passes the same object in each call, and equals would cost more than the test.
    @SuppressWarnings("ReferenceEquality")
    private Known lookUp(MethodInvocation invocation, CachedMethod.Source source) {
        var method = invocation.getMethod();
        var target = invocation.getThis();
        var type = target == null ? null : target.getClass();
        int index = (System.identityHashCode(method) ^ System.identityHashCode(type)) & (KNOWN_MAX - 1);
        var found = known[index];
        if (found == null || found.method() != method || found.target() != type) {
            var cached = source.of(method, target);
            // Proxies of one class can have targets with different annotations.
            boolean mayBeFast = source.aspect() instanceof CacheInterceptor
                    && source.beans() != null
                    && target != null
                    && !(target instanceof TargetClassAware);
            // Spring ignores the annotations until the application has started.
            boolean isEarly = mayBeFast && cached.changeInterceptor() == null;
            var hits = mayBeFast && !isEarly
                    ? fastHits.computeIfAbsent(cached, first -> FastHits.of(first, method))
                            .orElse(null)
                    : null;
            found = new Known(method, type, cached.isAsynchronous, cached.onlyLoads, hits);
            known[index] = isEarly ? null : found;
        }
        return found;
    }

    /** Surrounds the cache interceptors of a context whose beans exist already. */
    static void surroundAll(ConfigurableListableBeanFactory beans) {
        beans.getBeansOfType(Advisor.class, false, false).values().forEach(advisor -> surround(advisor, beans));
        for (var name : beans.getSingletonNames()) {
            surroundProxy(beans.getSingleton(name), beans);
        }
    }

    static void surroundProxy(@Nullable Object bean, @Nullable BeanFactory beans) {
        if (bean instanceof Advised proxy && !proxy.isFrozen()) {
            for (var advisor : proxy.getAdvisors()) {
                if (surround(advisor, beans)) {
                    // The proxy forgets the interceptors that it has looked up.
                    proxy.replaceAdvisor(advisor, advisor);
                }
            }
        }
    }

    /** Returns whether the advisor has a cache interceptor, which is then surrounded. */
    static boolean surround(Advisor advisor, @Nullable BeanFactory beans) {
        if (advisor instanceof AbstractGenericPointcutAdvisor generic) {
            return surround(generic.getAdvice(), generic::setAdvice, beans);
        }
        if (!(advisor instanceof AbstractBeanFactoryPointcutAdvisor named)) {
            return false;
        }
        var name = named.getAdviceBeanName();
        if (name == null || beans == null) {
            // The advisor of an application may get its advice later.
            return named.getClass().getName().startsWith("org.springframework.")
                    && surround(named.getAdvice(), named::setAdvice, beans);
        }
        // Asking for the advice would create it too early, with all beans that it needs.
        if (!beans.containsBean(name) || !isCacheInterceptor(beans.getType(name, false))) {
            return false;
        }
        named.setAdvice(new CacheAdvice(() -> beans.getBean(name), beans));
        named.setAdviceBeanName(null);
        return true;
    }

    private static boolean surround(Advice advice, Consumer<Advice> replace, @Nullable BeanFactory beans) {
        if (isCacheInterceptor(advice.getClass())) {
            replace.accept(new CacheAdvice(() -> advice, beans));
            return true;
        }
        return advice instanceof CacheAdvice;
    }

    private static boolean isCacheInterceptor(@Nullable Class<?> type) {
        return type != null
                && AbstractCacheInvoker.class.isAssignableFrom(type)
                && MethodInterceptor.class.isAssignableFrom(type);
    }
}
