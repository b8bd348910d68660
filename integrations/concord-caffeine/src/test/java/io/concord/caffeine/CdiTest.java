package io.concord.caffeine;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Cache;
import io.concord.cdi.internal.ConcordExtension;
import io.concord.jcache.ConcordCachingProvider;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.cache.CacheManager;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The bean on Weld, with transactions of the test. */
class CdiTest {
    @AutoClose
    private static final Instances INSTANCES = new Instances();

    @Singleton
    static class Server {
        private final Map<Object, Object> resources = new HashMap<>();
        private final List<Synchronization> callbacks = new ArrayList<>();
        private int status = Status.STATUS_NO_TRANSACTION;

        @Produces
        @Singleton
        CacheManager manager() {
            var settings = new Properties();
            settings.put("concord.client.endpoints", INSTANCES.store.address());
            return new ConcordCachingProvider().getCacheManager(null, null, settings);
        }

        @Produces
        TransactionSynchronizationRegistry registry() {
            var type = TransactionSynchronizationRegistry.class;
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "getResource" -> resources.get(arguments[0]);
                        case "putResource" -> resources.put(arguments[0], arguments[1]);
                        case "registerInterposedSynchronization" -> callbacks.add((Synchronization) arguments[0]);
                        default -> status;
                    }));
        }

        void inTransaction(int outcome, Runnable work) {
            status = Status.STATUS_ACTIVE;
            work.run();
            if (outcome == Status.STATUS_COMMITTED) {
                callbacks.forEach(Synchronization::beforeCompletion);
            }
            status = Status.STATUS_NO_TRANSACTION;
            callbacks.forEach(callback -> callback.afterCompletion(outcome));
            callbacks.clear();
            resources.clear();
        }
    }

    @Test
    @SuppressWarnings("try")
    void the_caches_of_the_bean_follow_transactions() {
        var weld = SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(new ConcordExtension(), new ConcordCaffeineExtension());
        try (var application = weld.addBeanClasses(Server.class).initialize();
                var manager = application.select(CacheManager.class).get()) {
            var server = application.select(Server.class).get();
            Cache<Integer, String> own = Instances.subscribed(application
                    .select(ConcordCaffeine.class)
                    .get()
                    .newBuilder("users")
                    .build());
            Cache<Integer, String> other =
                    Instances.subscribed(INSTANCES.second.newBuilder("users").build());

            server.inTransaction(Status.STATUS_COMMITTED, () -> {
                own.invalidate(1);
                own.put(2, "bob");
                assertThat(other.get(1, key -> "before the commit")).isEqualTo(other.getIfPresent(1));
            });
            server.inTransaction(Status.STATUS_ROLLEDBACK, () -> {
                own.put(3, own.get(4, key -> "uncommitted"));
                assertThat(own.getAll(List.of(3, 5), keys -> Map.of(5, "uncommitted")))
                        .hasSize(2);
            });

            assertThat(other.getIfPresent(1)).isNull();
            assertThat(ConcordCaffeine.localSnapshot(own.asMap())).isEqualTo(Map.of(2, "bob"));
        }
    }
}
