package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.RefusedException;
import io.concord.transport.StoreConnection;
import io.concord.transport.WatchObserver;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.management.CacheStatisticsMXBean;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Caches of several JVMs in one cluster. */
@ConcordTest
class CacheManagerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final SharedStore shared;

    CacheManagerTest(EmbeddedConcord store) {
        shared = new SharedStore(store);
    }

    @AfterEach
    void close() {
        shared.close();
    }

    private static MutableConfiguration<String, String> strings() {
        return new MutableConfiguration<String, String>().setTypes(String.class, String.class);
    }

    @Test
    void create_cache_joins_a_cache_that_another_jvm_created() {
        var ours = shared.manager().createCache("users", strings());
        var theirs = shared.manager().createCache("users", strings());

        ours.put("alice", "admin");

        assertThat(theirs.get("alice")).isEqualTo("admin");
    }

    @Test
    void a_ping_completes_when_the_cluster_answers() {
        var manager = shared.manager().unwrap(ConcordCaches.class);
        assertThat(manager.pingAsync().toCompletableFuture()).succeedsWithin(TIMEOUT);

        manager.close();

        assertThatThrownBy(manager::pingAsync).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void a_ping_succeeds_if_the_access_rules_forbid_the_read() {
        var ping = ping(new RefusedException("forbidden", "no rule lets 'alice' read"));

        assertThat(ping.toCompletableFuture()).succeedsWithin(TIMEOUT);
    }

    @Test
    void a_ping_fails_with_the_cause_of_any_other_refusal() {
        var unauthorized = new RefusedException("unauthorized", "the token has expired");

        assertThat(ping(unauthorized).toCompletableFuture())
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCause(unauthorized);
    }

    private CompletionStage<Void> ping(RefusedException refusal) {
        return over(new Cluster(CompletableFuture.failedFuture(refusal)))
                .unwrap(ConcordCaches.class)
                .pingAsync();
    }

    private CacheManager over(StoreConnection connection) {
        return shared.manager(SharedStore.environment(connection));
    }

    @Test
    void statistics_can_be_read_without_an_mbean_server() {
        var cache = shared.manager().createCache("users", strings().setStatisticsEnabled(true));
        cache.put("alice", "admin");
        cache.get("alice");
        cache.get("bob");

        var statistics = cache.unwrap(CacheStatisticsMXBean.class);

        assertThat(statistics.getCachePuts()).isEqualTo(1);
        assertThat(statistics.getCacheHits()).isEqualTo(1);
        assertThat(statistics.getCacheMisses()).isEqualTo(1);
    }

    @Test
    void closing_a_manager_keeps_the_entries() {
        var manager = shared.manager();
        manager.createCache("users", strings()).put("alice", "admin");

        manager.close();

        assertThat(shared.manager().createCache("users", strings()).get("alice"))
                .isEqualTo("admin");
    }

    @Test
    void using_a_cache_that_another_client_destroyed_fails_with_an_explanation() {
        var manager = shared.manager();
        var theirs = shared.manager().createCache("users", strings());
        manager.createCache("users", strings()).put("alice", "admin");
        assertThat(theirs.get("alice")).isEqualTo("admin");

        manager.destroyCache("users");

        assertThatThrownBy(() -> theirs.get("alice"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("cache 'users' was destroyed")
                .hasMessageContaining("create it again");
        assertThat(manager.createCache("users", strings()).get("alice")).isNull();
    }

    @Test
    void a_cache_that_the_manager_has_not_opened_can_be_destroyed() {
        shared.manager().createCache("users", strings()).put("alice", "admin");

        shared.manager().destroyCache("users");

        assertThat(shared.manager().createCache("users", strings()).get("alice"))
                .isNull();
    }

    @Test
    void destroying_the_default_cache_deletes_only_its_entries() {
        var manager = shared.manager();
        manager.createCache("default", strings()).put("alice", "admin");

        manager.destroyCache("default");

        assertThat(manager.createCache("default", strings()).get("alice")).isNull();
    }

    @Test
    void a_cache_name_that_is_invalid_for_a_namespace_is_refused_with_the_reason() {
        var manager = shared.manager();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> manager.createCache("x".repeat(256), strings()))
                .withMessageContaining("256 bytes");
        assertThatIllegalArgumentException().isThrownBy(() -> manager.createCache("", strings()));
        assertThat(manager.createCache("a/b%2F ü\n", strings()).getName()).isEqualTo("a/b%2F ü\n");
    }

    @Test
    void storage_by_reference_is_not_supported() {
        var manager = shared.manager();

        assertThatThrownBy(() -> manager.createCache("users", strings().setStoreByValue(false)))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThat(manager.getCacheNames()).isEmpty();
    }

    @Test
    void creating_a_cache_does_not_wait_for_a_cluster_that_does_not_answer() {
        var manager = over(new Cluster(new CompletableFuture<>()));

        var cache = manager.createCache("users", strings());

        assertThat(cache.isClosed()).isFalse();
        manager.close();
    }

    @Test
    void mbeans_of_two_managers_with_the_same_uri_do_not_collide() throws Exception {
        var server = ManagementFactory.getPlatformMBeanServer();
        var caches = new ObjectName("javax.cache:type=CacheStatistics,CacheManager=concord.//h1/*,Cache=users");
        var managers = new CacheManager[] {shared.manager(), shared.manager()};
        for (var manager : managers) {
            manager.createCache("users", strings().setStatisticsEnabled(true));
        }

        assertThat(server.queryNames(caches, null)).hasSize(2);
        managers[0].close();
        managers[1].close();
        assertThat(server.queryNames(caches, null)).isEmpty();
    }

    @Test
    void there_is_one_manager_for_each_uri_and_class_loader() {
        var provider = shared.provider();
        var loader = new ClassLoader() {};
        var here = provider.getCacheManager(URI.create("concord://h1/"), null);

        assertThat(provider.getCacheManager(URI.create("concord://h1/"), null)).isSameAs(here);
        assertThat(provider.getCacheManager(URI.create("concord://h2/"), null)).isNotSameAs(here);
        assertThat(provider.getCacheManager(URI.create("concord://h1/"), loader))
                .isNotSameAs(here);
        provider.close(loader);
        assertThat(here.isClosed()).isFalse();
        provider.close();
        assertThat(here.isClosed()).isTrue();
        assertThat(provider.getCacheManager(URI.create("concord://h1/"), null)).isNotSameAs(here);
        provider.close();
    }

    /** A cluster that gives the same answer to every request. */
    private record Cluster(CompletableFuture<Reply> answer) implements StoreConnection {
        @Override
        public CompletionStage<Reply> read(BatchOperation.Read read) {
            return answer;
        }

        @Override
        public CompletionStage<Reply> write(DataOperation.Change change) {
            return answer;
        }

        @Override
        public Subscription watch(Namespace namespace, WatchObserver observer) {
            return () -> {};
        }

        @Override
        public void close() {}
    }
}
