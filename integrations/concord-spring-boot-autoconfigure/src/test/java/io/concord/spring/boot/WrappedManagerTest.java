package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.spring.ConcordCacheManager;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** Libraries for tracing wrap the bean of the cache manager, and tests replace it. */
@ConcordTest
@Tag("boot-3")
class WrappedManagerTest {
    private final List<String> traced = new CopyOnWriteArrayList<>();
    private final ApplicationContextRunner plain = Applications.withCaching()
            .withBean(SimpleMeterRegistry.class)
            .withBean(Shop.class)
            .withPropertyValues("concord.cache.defaults.values=local", "concord.cache.enable-statistics=true");
    private final ApplicationContextRunner wrapped = wrapping(manager -> new Traced(manager, traced));

    record Traced(CacheManager target, List<String> names) implements CacheManager {
        @Override
        public Cache getCache(String name) {
            names.add(name);
            return (Cache) new ProxyFactory(Objects.requireNonNull(target.getCache(name))).getProxy();
        }

        @Override
        public Collection<String> getCacheNames() {
            return target.getCacheNames();
        }
    }

    static class Shop {
        @Cacheable(cacheNames = "prices", key = "'tea'")
        public int price(IntSupplier database) {
            return database.getAsInt();
        }
    }

    record Catalogue(ConcordCacheManager cacheManager) {}

    static class OwnManager {
        @Bean
        CacheManager cacheManager(ConcordCacheManager concord) {
            return new TransactionAwareCacheManagerProxy(concord);
        }
    }

    private ApplicationContextRunner wrapping(Function<CacheManager, Object> wrap) {
        return plain.withBean(BeanPostProcessor.class, () -> new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof CacheManager manager ? wrap.apply(manager) : bean;
            }
        });
    }

    private static String health(ApplicationContext context) {
        return String.valueOf(
                Boot3.call(Moved.HEALTH_INDICATOR.type(), context.getBean("concordHealthContributor"), "health"));
    }

    private static void assertWorks(ApplicationContext context) {
        var shop = context.getBean(Shop.class);
        var cache = Objects.requireNonNull(context.getBean(CacheManager.class).getCache("prices"));
        shop.price(() -> {
            CompletableFuture.runAsync(() -> cache.evict("tea")).join();
            return 1;
        });

        assertThat(List.of(shop.price(() -> 2), shop.price(() -> 3))).containsOnly(2);
        assertThat(health(context)).startsWith("UP");
        assertThat(context.getBean(MeterRegistry.class)
                        .get("cache.gets")
                        .tags("name", "prices", "result", "hit")
                        .functionCounter()
                        .count())
                .isOne();
        assertThat(context.getBean(javax.cache.CacheManager.class).getCacheNames())
                .contains("prices");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.cache.cache-names=prices", "spring.application.name=shop"})
    void a_wrapped_manager_keeps_its_guarantees_health_and_meters(String setting) {
        wrapped.withPropertyValues(setting).run(context -> {
            assertWorks(context);
            assertThat(context.getBean(CacheManager.class)).isInstanceOf(Traced.class);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_proxy_keeps_them_too(boolean ofClass) {
        wrapping(manager -> {
                    var proxy = new ProxyFactory(manager);
                    proxy.setProxyTargetClass(ofClass);
                    return proxy.getProxy();
                })
                .run(WrappedManagerTest::assertWorks);
    }

    @Test
    void a_bean_can_inject_the_class_of_a_wrapped_manager() {
        wrapped.withBean(Catalogue.class)
                .withPropertyValues("concord.cache.defaults.tags=catalogue")
                .run(context -> {
                    assertWorks(context);
                    assertThat(traced).contains("prices");
                    assertThat(context.getBean(Catalogue.class).cacheManager().invalidateTag("catalogue"))
                            .isOne();
                });
    }

    @Test
    void a_manager_of_the_application_can_be_wrapped() {
        wrapped.withUserConfiguration(OwnManager.class).run(WrappedManagerTest::assertWorks);
    }

    /** Like {@code @MockitoBean}, registers a singleton after the conditions have seen Concord's bean. */
    @Test
    void a_replaced_manager_leaves_the_jcache_manager_for_hibernate() {
        plain.withBean(
                        BeanFactoryPostProcessor.class,
                        () -> beans -> beans.registerSingleton("cacheManager", new NoOpCacheManager()))
                .run(context -> {
                    var caches = context.getBean(javax.cache.CacheManager.class);

                    assertThat(health(context)).startsWith("UNKNOWN");
                    assertThat(caches.isClosed()).isFalse();
                    context.close();
                    assertThat(caches.isClosed()).isTrue();
                });
    }
}
