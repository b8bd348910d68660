package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.jcache.ConcordCachingProvider;
import java.util.ArrayList;
import java.util.List;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

@ConcordTest
class ShutdownTest {
    static class Visits {
        @CacheEvict("visits")
        public void add(String page) {}
    }

    static class Early {
        @Bean
        DisposableBean early(ObjectProvider<Visits> visits) {
            return () -> visits.getObject().add("early");
        }

        @Bean
        ThreadPoolTaskExecutor tasks() {
            var tasks = new ThreadPoolTaskExecutor();
            tasks.setWaitForTasksToCompleteOnShutdown(true);
            tasks.setAwaitTerminationSeconds(30);
            return tasks;
        }
    }

    static class Late {
        @Bean
        DisposableBean late(Visits visits) {
            return () -> visits.add("late");
        }
    }

    static class OwnClient {
        @Bean
        ConcordCacheManager cacheManager(ThreadPoolTaskExecutor tasks, @Qualifier("early") DisposableBean early) {
            return ConcordCacheManager.builder()
                    .executor(tasks)
                    .cacheDefaults(CacheSettings.DEFAULTS.withoutAwaitingWrites())
                    .build();
        }
    }

    static class Client {
        @Bean
        CacheManager client() {
            var client = new ConcordCachingProvider().getCacheManager();
            client.createCache("visits", new MutableConfiguration<>());
            return client;
        }
    }

    static class GivenClient extends Client {
        @Bean
        ConcordCacheManager cacheManager(CacheManager client) {
            return ConcordCacheManager.builder(client).build();
        }
    }

    static class OfJCache extends Client {
        @Bean
        static ConcordCachePostProcessor postProcessor() {
            return new ConcordCachePostProcessor();
        }

        @Bean
        JCacheCacheManager cacheManager(CacheManager client) {
            return new JCacheCacheManager(client);
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {OwnClient.class, GivenClient.class, OfJCache.class})
    void beans_and_tasks_evict_before_the_client_closes(Class<?> manager) {
        try (var other = new EmbeddedManager()) {
            var entries = other.manager().createCache("visits", new MutableConfiguration<>());
            List.of("early", "late", "task").forEach(page -> entries.put(page, 1));
            var context = new AnnotationConfigApplicationContext(
                    SignaturesTest.Caching.class, Visits.class, Early.class, manager, Late.class);
            var client = manager == OwnClient.class
                    ? context.getBean(ConcordCacheManager.class).getCacheManager()
                    : context.getBean(CacheManager.class);
            var visits = context.getBean(Visits.class);
            var tasks = context.getBean(ThreadPoolTaskExecutor.class);
            tasks.execute(() -> {
                await().until(tasks.getThreadPoolExecutor()::isShutdown);
                visits.add("task");
            });

            context.close();

            assertThat(entries).isEmpty();
            assertThat(client.isClosed()).isTrue();
        }
    }

    @Test
    void other_beans_are_destroyed_once_in_their_order_and_only_with_the_context() {
        var destroyed = new ArrayList<String>();
        try (var context = new AnnotationConfigApplicationContext()) {
            for (var name : List.of("first", "second", "third")) {
                context.registerBean(name, DisposableBean.class, () -> () -> destroyed.add(name));
                context.registerBean(name + "Manager", ConcordCacheManager.class, ConcordCacheManager.builder()::build);
            }
            context.refresh();

            context.getDefaultListableBeanFactory().destroySingleton("firstManager");
            assertThat(destroyed).isEmpty();
        }

        assertThat(destroyed).containsExactly("third", "second", "first");
    }
}
