package io.concord.spring.boot;

import io.concord.spring.ConcordCacheManager;
import io.concord.spring.internal.ManagerBeans;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.CacheManager;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;

/**
 * Gives a wrapped {@link ConcordCacheManager} its class back, if a bean injects that class. Its caches still come from the wrapper.
 * Spring runs a {@link MergedBeanDefinitionPostProcessor} after the ordinary post-processors.
 */
record InjectableManagers(ConfigurableListableBeanFactory beans)
        implements MergedBeanDefinitionPostProcessor, PriorityOrdered {
    /** Without a priority, the creation of this bean would create the application's advisors too early. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {}

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        var member = bean instanceof CacheManager && !(bean instanceof ConcordCacheManager)
                ? ManagerBeans.members(beans).get(name)
                : null;
        if (member == null
                || !(member.manager() instanceof ConcordCacheManager manager)
                || OnManagerWanted.OnInjection.injector(beans).isEmpty()) {
            return bean;
        }
        // A fallback stands behind the application's own manager, which has a wrapper itself.
        return beans.containsBeanDefinition(name)
                        && beans.getBeanDefinition(name).isFallback()
                ? manager
                : proxy(manager, bean);
    }

    private static Object proxy(ConcordCacheManager manager, Object wrapper) {
        var proxy = new ProxyFactory(manager);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) call -> {
            var common = ClassUtils.getMethodIfAvailable(
                    CacheManager.class,
                    call.getMethod().getName(),
                    call.getMethod().getParameterTypes());
            return common == null
                    ? call.proceed()
                    : AopUtils.invokeJoinpointUsingReflection(wrapper, common, call.getArguments());
        });
        return proxy.getProxy(ConcordCacheManager.class.getClassLoader());
    }
}
