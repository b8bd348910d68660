package io.concord.contract;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.spring.ConcordCacheManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import javax.cache.CacheManager;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The contract for Spring's annotations and its {@link Cache}. */
class SpringTest {
    @Nested
    class Annotations extends RefreshContract {
        @Override
        CacheUnderTest open(CacheManager manager) {
            return Binding.SPRING.open(manager, table);
        }
    }

    @Nested
    class GetWithLoader extends RefreshContract {
        @Override
        CacheUnderTest open(CacheManager manager) {
            return Binding.SPRING_WITH_LOADER.open(manager, table);
        }
    }

    @Nested
    class GetAndPut extends DirectPutContract {
        @AutoClose("dispose")
        private final JdbcConnectionPool database = JdbcConnectionPool.create("jdbc:h2:mem:", "sa", "");

        private final DataSourceTransactionManager transactions = new DataSourceTransactionManager(database);
        private final List<Cache> caches = new ArrayList<>();

        @Override
        DirectPutCache open(CacheManager manager) {
            database.setMaxConnections(20);
            var context = Binding.spring(
                    manager,
                    application -> application.registerBean(DataSourceTransactionManager.class, () -> transactions));
            var cache =
                    requireNonNull(context.getBean(ConcordCacheManager.class).getCache(CACHE));
            caches.add(cache);
            return new DirectPutCache(
                    table, new Calls(key -> cache.get(key, Object.class), cache::put, cache::evict, context::close));
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void under_steady_traffic_the_loads_in_transactions_stop(boolean areEqual) {
            var cache = start();
            table.loadAs(row -> {
                var unequal = Unequal.WITH_TIME.apply(row);
                return areEqual ? row : unequal;
            });

            try (var traffic =
                    new Traffic(thread -> new TransactionTemplate(transactions).executeWithoutResult(status -> {
                        cache.read(KEY);
                        Threads.work(Duration.ofMillis(2));
                    }))) {
                traffic.awaitEndOfLoads(table);
            }

            assertThat(warnings.about(CACHE)).isEmpty();
        }

        @Test
        void loads_stop_although_transactions_can_hold_all_connections() {
            var cache = start();
            table.loadAs(Unequal.WITH_TIME);
            var pool = new Semaphore(4, true);
            var template = new TransactionTemplate(transactions);

            try (var traffic = new Traffic(thread -> {
                if (ThreadLocalRandom.current().nextBoolean()) {
                    pool.acquireUninterruptibly();
                    template.executeWithoutResult(status -> cache.read(KEY));
                    pool.release();
                } else if (cache.get(KEY) == null) {
                    pool.acquireUninterruptibly();
                    var value = table.load(KEY);
                    pool.release();
                    cache.put(KEY, value);
                }
            })) {
                traffic.awaitEndOfLoads(table);
            }

            assertThat(warnings.about(CACHE)).isEmpty();
        }

        @Test
        void a_thread_that_has_missed_and_then_hit_a_key_loses_no_put_in_a_transaction() {
            var cache = start();
            var template = new TransactionTemplate(transactions);
            try (var threads = new Threads(1)) {
                assertThat(cache.get(KEY)).isNull();
                threads.run(0, () -> template.executeWithoutResult(status -> cache.put(KEY, "first")));
            }

            template.executeWithoutResult(status -> cache.put(KEY, cache.get(KEY) + " and second"));

            assertThat(cache.get(KEY)).isEqualTo("first and second");
        }

        @Test
        void a_slow_load_that_ends_with_put_if_absent_never_undoes_an_eviction() {
            var reader = start();
            var writer = start();
            assertThat(reader.get(KEY)).isNull();
            writer.evict(KEY);

            caches.get(0).putIfAbsent(KEY, "stale");

            assertThat(reader.get(KEY)).isNull();
        }

        @Test
        void a_slow_load_after_retrieve_never_undoes_an_eviction() {
            var reader = start();
            var writer = start();
            assertThat(requireNonNull(caches.get(0).retrieve(KEY)).join()).isNull();
            writer.evict(KEY);

            reader.put(KEY, "stale");

            assertThat(reader.get(KEY)).isNull();
        }
    }
}
