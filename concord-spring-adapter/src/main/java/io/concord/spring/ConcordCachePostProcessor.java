package io.concord.spring;

import io.concord.jcache.api.ConcordCaches;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AbstractBeanFactoryPointcutAdvisor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.cache.interceptor.AbstractCacheInvoker;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.core.PriorityOrdered;

/**
 * Lets Concord's caches see the calls of cached methods, and makes a {@link JCacheCacheManager} of Concord's provider a {@link
 * ConcordJCacheManager}. The starter has this bean. Without the starter, return it from a static {@code @Bean} method, unless the
 * {@link ConcordCacheManager} is a bean itself.
 */
public final class ConcordCachePostProcessor implements DestructionAwareBeanPostProcessor, PriorityOrdered {
    /** By the name of the bean. Spring destroys the original bean, not its replacement. */
    private final Map<String, ConcordJCacheManager> replacements = new ConcurrentHashMap<>();

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AbstractBeanFactoryPointcutAdvisor advisor) {
            surround(advisor);
        }
        if (Reach.HAS_TRANSACTIONS && Transactions.HAS_JTA) {
            JtaTransactions.watch(bean);
        }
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
    public boolean requiresDestruction(Object bean) {
        return bean instanceof JCacheCacheManager;
    }

    @Override
    public void postProcessBeforeDestruction(Object bean, String name) {
        var manager = replacements.remove(name);
        if (manager != null) {
            manager.flush();
        }
    }

    /** Surrounds the cache interceptors of a context whose beans exist already. */
    static void surroundAll(ConfigurableListableBeanFactory beans) {
        for (var advisor : beans.getBeansOfType(AbstractBeanFactoryPointcutAdvisor.class, false, false)
                .values()) {
            if (surround(advisor)) {
                for (var name : beans.getSingletonNames()) {
                    if (beans.getSingleton(name) instanceof Advised proxy && !proxy.isFrozen()) {
                        // The proxy forgets the interceptors that it has looked up.
                        proxy.replaceAdvisor(advisor, advisor);
                    }
                }
            }
        }
    }

    private static boolean surround(AbstractBeanFactoryPointcutAdvisor advisor) {
        if (advisor.getClass().getName().startsWith("org.springframework.cache.")
                && advisor.getAdvice() instanceof AbstractCacheInvoker aspect
                && aspect instanceof MethodInterceptor interceptor) {
            advisor.setAdvice(
                    (MethodInterceptor) invocation -> new MethodCall(invocation, aspect).intercept(interceptor));
            return true;
        }
        return false;
    }
}
