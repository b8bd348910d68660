package io.concord.spring.comparison;

import io.concord.spring.ConcordCacheManager;
import io.concord.spring.Container;
import io.concord.spring.comparison.overlap.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.ClassFilter;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.jta.JtaTransactionManager;

/** The instances of a Spring application, with their threads and their transaction manager. */
final class Application implements AutoCloseable {
    final Container container = new Container();
    final JtaTransactionManager transactions = new JtaTransactionManager(container);
    final ExecutorService caller = thread("caller");
    final ExecutorService otherCaller = thread("caller");
    final ExecutorService driver = thread("driver");

    /** Whether every second call of an overloaded method uses the overload. */
    boolean usesOverloads;

    private final AtomicInteger calls = new AtomicInteger();
    private final ExecutorService async = thread("async");
    private final List<AnnotationConfigApplicationContext> instances = new ArrayList<>();
    private final Class<?> bean;

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    @EnableTransactionManagement(order = 2)
    static class Uncached {}

    @Configuration(proxyBeanMethods = false)
    @EnableCaching(order = 1)
    static class CacheAroundTransaction {}

    @Configuration(proxyBeanMethods = false)
    @EnableCaching(order = 3)
    static class TransactionAroundCache {}

    /** The code that an application has added to Spring's caching. */
    enum Addition {
        NONE,
        DECORATOR,
        INTERCEPTOR,
        /** An aspect without an order, which therefore runs within the cache's advice. */
        ASPECT
    }

    /** The body of a method, and the step that {@link Addition#ASPECT} runs before it. */
    record Advised(Runnable aspect, Callable<?> body) implements Callable<Object> {
        @Override
        public Object call() throws Exception {
            return body.call();
        }
    }

    private static Advisor aspect() {
        MethodBeforeAdvice advice = (method, arguments, target) -> {
            for (var argument : arguments) {
                if (argument instanceof Advised advised) {
                    advised.aspect().run();
                }
            }
        };
        var pointcut = new ComposablePointcut(
                (ClassFilter) type -> type.getSimpleName().equals("Shop"));
        return new DefaultPointcutAdvisor(pointcut, advice);
    }

    static class OwnInterceptor {
        @Bean
        @Primary
        CacheInterceptor subclass(
                CacheOperationSource operations, CacheManager manager, ObjectProvider<OwnResolver> resolver) {
            var own = new CacheInterceptor() {
                private static final long serialVersionUID = 1;
            };
            own.setCacheOperationSource(operations);
            own.setCacheManager(manager);
            resolver.ifAvailable(known -> own.setCacheResolver(known.cacheResolver()));
            return own;
        }
    }

    private record OwnResolver(CacheResolver cacheResolver) implements CachingConfigurer {}

    /** Starts an instance for each cache manager, or one without a cache. Two instances differ in the order of their advices. */
    Application(Class<?> bean, List<? extends CacheManager> managers) {
        this(bean, managers, true, Addition.NONE);
    }

    /** @param hasFastHits if false, a resolver of the application sends every hit through Spring's interceptor */
    Application(Class<?> bean, List<? extends CacheManager> managers, boolean hasFastHits, Addition addition) {
        this.bean = bean;
        for (int i = 0; i < Math.max(1, managers.size()); i++) {
            var context = new AnnotationConfigApplicationContext();
            context.register(Uncached.class);
            if (!managers.isEmpty()) {
                CacheManager manager = managers.get(i);
                context.register(i == 0 ? CacheAroundTransaction.class : TransactionAroundCache.class);
                context.registerBean(CacheManager.class, () -> manager);
                var used = addition == Addition.DECORATOR ? new TransactionAwareCacheManagerProxy(manager) : manager;
                if (addition == Addition.DECORATOR) {
                    context.registerBean("decorator", CacheManager.class, () -> used, own -> own.setPrimary(true));
                } else if (addition == Addition.INTERCEPTOR) {
                    context.register(OwnInterceptor.class);
                }
                if (!hasFastHits) {
                    context.registerBean(OwnResolver.class, () -> new OwnResolver(new SimpleCacheResolver(used) {}));
                }
            }
            if (addition == Addition.ASPECT) {
                context.registerBean(
                        Advisor.class, Application::aspect, own -> own.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
            }
            context.registerBean("shop", bean);
            context.registerBean(JtaTransactionManager.class, () -> transactions);
            context.registerBean("taskExecutor", Executor.class, () -> async::execute);
            context.refresh();
            instances.add(context);
        }
    }

    static List<ConcordCacheManager> managersOf(Fleet fleet) {
        return fleet.managers().stream()
                .map(manager -> ConcordCacheManager.builder(manager).build())
                .toList();
    }

    private static ExecutorService thread(String name) {
        return Executors.newSingleThreadExecutor(task -> new Thread(task, name));
    }

    @Nullable Object invoke(int instance, Program.Call call, Object key, Callable<?> body) throws ReflectiveOperationException {
        var shop = instances.get(instance % instances.size()).getBean("shop");
        var name = call.method().toString();
        if (usesOverloads && call.method().isOverloaded() && calls.incrementAndGet() % 2 == 0) {
            return bean.getMethod(name, Callable.class, Object.class).invoke(shop, body, key);
        }
        return bean.getMethod(name, Object.class, Callable.class, boolean.class)
                .invoke(shop, key, body, call.refreshes());
    }

    @Override
    public void close() {
        instances.forEach(AnnotationConfigApplicationContext::close);
        List.of(caller, otherCaller, driver, async).forEach(ExecutorService::shutdownNow);
    }
}
