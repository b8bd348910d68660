package io.concord.spring;

import io.concord.jcache.api.ConcordCaches;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AbstractBeanFactoryPointcutAdvisor;
import org.springframework.aop.support.AbstractGenericPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Lets Concord's caches see the calls of cached methods, and makes a {@link JCacheCacheManager} of Concord's provider a {@link
 * ConcordJCacheManager}. The starter has this bean. Without the starter, return it from a static {@code @Bean} method, unless the
 * {@link ConcordCacheManager} is a bean itself.
 */
public final class ConcordCachePostProcessor
        implements SmartInitializingSingleton, DestructionAwareBeanPostProcessor, PriorityOrdered, BeanFactoryAware {
    /** By the name of the bean. Spring destroys the original bean, not its replacement. */
    private final Map<String, ConcordJCacheManager> replacements = new ConcurrentHashMap<>();

    private @Nullable BeanFactory beans;

    /** Spring's cache interceptor within a {@link MethodCall}. */
    private record Surrounded(
            SingletonSupplier<Object> advice,
            CallerContext context,
            @Nullable BeanFactory beans) implements MethodInterceptor {
        Surrounded(Supplier<Object> advice, @Nullable BeanFactory beans) {
            this(SingletonSupplier.of(advice), new CallerContext(beans), beans);
        }

        @Override
        public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
            var spring = advice.obtain();
            return new MethodCall(invocation, (AbstractCacheInvoker) spring, context, beans)
                    .intercept((MethodInterceptor) spring);
        }
    }

    @Override
    public void setBeanFactory(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof Advisor advisor) {
            surround(advisor, beans);
        }
        DatabaseWork.watch(bean);
        if (bean instanceof JCacheCacheManager given
                && given.getClass() == JCacheCacheManager.class
                && given.getCacheManager() instanceof ConcordCaches caches) {
            var manager = new ConcordJCacheManager(caches);
            manager.setAllowNullValues(given.isAllowNullValues());
            manager.setTransactionAware(given.isTransactionAware());
            replacements.put(name, manager);
            return manager;
        }
        return bean;
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (beans instanceof ConfigurableBeanFactory all) {
            replacements.values().forEach(manager -> DatabaseWork.prepare(all, manager::caches));
        }
    }

    /** Covers the proxies of factory beans, whose advisors are no beans. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        surroundProxy(bean, beans);
        return bean.getClass().getName().equals(CommittingProxy.REPLACED) ? CommittingProxy.of(bean) : bean;
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof JCacheCacheManager || ShutdownOrder.isJCacheManager(bean);
    }

    @Override
    public void postProcessBeforeDestruction(Object bean, String name) {
        var manager = replacements.remove(name);
        if (manager != null || ShutdownOrder.isJCacheManager(bean)) {
            ShutdownOrder.destroyOthers(beans, name);
        }
        if (manager != null) {
            manager.flush();
        }
    }

    /** Surrounds the cache interceptors of a context whose beans exist already. */
    static void surroundAll(ConfigurableListableBeanFactory beans) {
        beans.getBeansOfType(Advisor.class, false, false).values().forEach(advisor -> surround(advisor, beans));
        for (var name : beans.getSingletonNames()) {
            surroundProxy(beans.getSingleton(name), beans);
        }
    }

    private static void surroundProxy(@Nullable Object bean, @Nullable BeanFactory beans) {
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
    private static boolean surround(Advisor advisor, @Nullable BeanFactory beans) {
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
        named.setAdvice(new Surrounded(() -> beans.getBean(name), beans));
        named.setAdviceBeanName(null);
        return true;
    }

    private static boolean surround(Advice advice, Consumer<Advice> replace, @Nullable BeanFactory beans) {
        if (isCacheInterceptor(advice.getClass())) {
            replace.accept(new Surrounded(() -> advice, beans));
            return true;
        }
        return advice instanceof Surrounded;
    }

    private static boolean isCacheInterceptor(@Nullable Class<?> type) {
        return type != null
                && AbstractCacheInvoker.class.isAssignableFrom(type)
                && MethodInterceptor.class.isAssignableFrom(type);
    }
}
