package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.embedded.EmbeddedConcord;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A transaction waits for its evictions after its connection is back in the pool. The network pauses from the database's commit until
 * the observation of the wait begins, so a wait at any other place exceeds the time limit.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
@Timeout(50)
// Justification: NullAway does not know JUnit's initializers for a whole class.
@SuppressWarnings("NullAway.Init")
abstract class WaitContract {
    private static final String PRICE = "select price from product";

    Instance writer;
    private EmbeddedConcord store;
    private Instance reader;
    private Steps steps;
    private Shop shop;
    private AbstractPlatformTransactionManager manager;

    static class Shop {
        @Transactional
        @CacheEvict("unfollowed")
        public void evict(String key) {}

        @Transactional
        @CachePut("unfollowed")
        public String put(String key) {
            return "new";
        }

        @TransactionalEventListener
        public void afterCommit(Runnable event) {
            event.run();
        }
    }

    /** Records what one thread does. */
    static final class Steps implements ObservationHandler<Observation.Context> {
        final List<String> taken = new ArrayList<>();
        PausingProxy network;
        volatile @Nullable Thread thread;

        void add(String step) {
            if (Thread.currentThread() != thread) {
                return;
            }
            if (taken.isEmpty()) {
                network.pause();
            }
            taken.add(step);
        }

        @Override
        public void onStart(Observation.Context context) {
            if (Thread.currentThread() == thread) {
                add("wait");
                network.resume();
            }
        }

        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }
    }

    public static class RecordedPool extends DelegatingDataSource implements AutoCloseable {
        private final HikariDataSource pool = new HikariDataSource();
        private final Steps steps;

        RecordedPool(Steps steps, Environment settings) {
            this.steps = steps;
            pool.setJdbcUrl(settings.getProperty("spring.datasource.url"));
            pool.setUsername("sa");
            setTargetDataSource(pool);
        }

        @Override
        public Connection getConnection() throws SQLException {
            var proxy = new ProxyFactory(pool.getConnection());
            proxy.addAdvice((MethodInterceptor) call -> {
                if (List.of("commit", "rollback", "close")
                        .contains(call.getMethod().getName())) {
                    steps.add(call.getMethod().getName());
                }
                return call.proceed();
            });
            return (Connection) proxy.getProxy();
        }

        @Override
        public void close() {
            pool.close();
        }
    }

    static class Observations {
        @Bean
        ObservationRegistry registry(Steps steps) {
            var registry = ObservationRegistry.create();
            registry.observationConfig().observationHandler(steps);
            return registry;
        }
    }

    /** Returns the configuration of the transactions. */
    abstract Class<?> transactions();

    @BeforeAll
    void start() throws Exception {
        store = EmbeddedConcord.start();
        var url = "jdbc:h2:mem:" + UUID.randomUUID();
        try (var database = DriverManager.getConnection(url, "sa", "");
                var sql = database.createStatement()) {
            sql.execute("create table product as select 1 id, 1 price");
            var network = new PausingProxy(URI.create(store.endpoint()));
            var settings = Instance.settings(store, url, "product");
            var patient = "concord.client.timeout-millis=60000";
            reader = Instance.start(settings, List.of(), patient);
            writer = Instance.start(
                    settings,
                    List.of(transactions(), Shop.class, Steps.class, RecordedPool.class, Observations.class),
                    patient,
                    "concord.cache.caches.unfollowed.allow-null-values=false",
                    "concord.client.endpoints=" + network.endpoint());
            steps = writer.bean(Steps.class);
            steps.network = network;
        }
        shop = writer.bean(Shop.class);
        manager = writer.bean(AbstractPlatformTransactionManager.class);
        writer.fill(PRICE);
    }

    @AfterEach
    void assertCleanEnd(CapturedOutput log) {
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        assertThat(TransactionSynchronizationManager.isSynchronizationActive()).isFalse();
        assertThat(log).doesNotContain("Failed to close", "Failed to release", "Could not reset");
    }

    @AfterAll
    void stop() throws Exception {
        writer.close();
        reader.close();
        steps.network.close();
        store.close();
    }

    @Test
    void a_transactional_method_waits_without_its_connection() {
        assertThat(stepsOf(() -> shop.evict("alice"))).isEqualTo("commit close wait");
    }

    @Test
    void a_template_waits_once_for_each_kind_of_change() {
        var aware = transactionAware();
        var changes = List.<Runnable>of(
                () -> shop.evict("alice"),
                () -> shop.put("alice"),
                this::evict,
                () -> cache().put("alice", "new"),
                cache()::clear,
                () -> aware.evict("alice"),
                () -> aware.put("alice", "new"),
                aware::clear);

        for (var change : changes) {
            await().pollDelay(Duration.ZERO).until(() -> {
                reader.cache("unfollowed").get("alice", () -> "old");
                return reader.cache("unfollowed").get("alice") != null;
            });

            assertThat(stepsOfTransaction(status -> change.run())).isEqualTo("commit close wait");
            assertThat(reader.cache("unfollowed").get("alice")).isNull();
        }
    }

    @Test
    void a_commit_by_hand_waits_without_its_connection() {
        var settings = new TransactionTemplate();
        settings.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
        settings.setReadOnly(true);
        var status = manager.getTransaction(settings);
        evict();

        assertThat(stepsOf(() -> manager.commit(status))).isEqualTo("commit close wait");
    }

    @Test
    void a_rollback_waits_without_its_connection() {
        assertThat(stepsOfTransaction(status -> {
                    evict();
                    raisePrice();
                    status.setRollbackOnly();
                }))
                .isEqualTo("rollback close wait");
    }

    @Test
    void a_transaction_without_changes_does_not_wait() {
        assertThat(stepsOfTransaction(status -> {})).isEqualTo("commit close");
    }

    @Test
    void a_followed_table_needs_no_connection_either() {
        reader.fill(PRICE);

        assertThat(stepsOfTransaction(status -> raisePrice())).isEqualTo("commit close wait");
        assertThat(reader.hits(PRICE)).isFalse();
        assertThat(writer.hits(PRICE)).isFalse();
    }

    @Test
    void an_inner_transaction_waits_before_the_outer_one_continues() {
        assertThat(stepsOfTransaction(outer -> {
                    requiresNew().executeWithoutResult(inner -> evict());
                    steps.add("event");
                }))
                .isEqualTo("commit close wait event commit close");
    }

    @Test
    void a_failure_after_the_commit_reaches_the_caller_and_leaves_its_transaction_open() {
        var strict = transactionAware();
        Consumer<TransactionStatus> failing = status -> strict.put("alice", null);

        assertThatThrownBy(() -> writer.inTransaction(failing)).isInstanceOf(IllegalArgumentException.class);
        writer.inTransaction(outer -> {
            assertThatThrownBy(() -> requiresNew().executeWithoutResult(failing))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(TransactionSynchronizationManager.isActualTransactionActive())
                    .isTrue();
        });
    }

    @Test
    void the_event_of_a_listener_follows_the_wait() {
        for (var change : List.<Runnable>of(this::evict, this::raisePrice)) {
            assertThat(stepsOfTransaction(status -> {
                        change.run();
                        writer.context().publishEvent((Runnable) () -> steps.add("event"));
                    }))
                    .isEqualTo("commit wait event close");
        }
    }

    @Test
    void the_callbacks_of_the_application_follow_the_wait() {
        var afterCommit = new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                steps.add("event");
            }
        };
        var afterCompletion = new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                steps.add("event");
            }
        };

        assertThat(stepsOfTransaction(status -> evictWith(afterCommit))).isEqualTo("commit wait event close");
        assertThat(stepsOfTransaction(status -> {
                    evictWith(afterCompletion);
                    status.setRollbackOnly();
                }))
                .isEqualTo("rollback wait event close");
    }

    @Test
    void a_listener_of_the_manager_follows_the_wait() {
        var listener = new TransactionExecutionListener() {
            @Override
            public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
                steps.add("event");
            }
        };
        manager.addListener(listener);
        try {
            assertThat(stepsOfTransaction(status -> evict())).isEqualTo("commit wait event close");
        } finally {
            manager.getTransactionExecutionListeners().remove(listener);
        }
    }

    @Test
    void callbacks_that_send_no_event_keep_no_connection() {
        assertThat(stepsOfTransaction(status -> {
                    evictWith(new TransactionSynchronization() {
                        @Override
                        public void beforeCommit(boolean readOnly) {}
                    });
                    // Spring registers a callback for the connection of a second pool.
                    reader.sql().execute("select 1");
                }))
                .isEqualTo("commit close wait");
    }

    @Test
    void an_eviction_after_a_statement_with_auto_commit_acts_at_once() {
        assertThat(stepsOfTransaction(status -> {
                    reader.sql().execute("select 1");
                    evict();
                }))
                .startsWith("wait commit ");
    }

    private TransactionTemplate requiresNew() {
        var template = new TransactionTemplate(manager);
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        return template;
    }

    private Cache transactionAware() {
        var proxy = new TransactionAwareCacheManagerProxy(writer.bean(CacheManager.class));
        var bean = (CacheManager) writer.context().getBeanFactory().initializeBean(proxy, "transactionAware");
        return Objects.requireNonNull(bean.getCache("unfollowed"));
    }

    private Cache cache() {
        return writer.cache("unfollowed");
    }

    void evict() {
        cache().evict("alice");
    }

    private void evictWith(TransactionSynchronization callback) {
        evict();
        TransactionSynchronizationManager.registerSynchronization(callback);
    }

    private void raisePrice() {
        writer.sql().update("update product set price = price + 1");
    }

    String stepsOfTransaction(Consumer<TransactionStatus> work) {
        return stepsOf(() -> writer.inTransaction(work));
    }

    private String stepsOf(Runnable work) {
        steps.taken.clear();
        steps.thread = Thread.currentThread();
        try {
            work.run();
            return String.join(" ", steps.taken);
        } finally {
            steps.thread = null;
            steps.network.resume();
        }
    }
}
