package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.operation.DataOperation;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.cache.Cache;
import javax.cache.configuration.Factory;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.AccessedExpiryPolicy;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.Duration;
import javax.cache.expiry.EternalExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import javax.cache.expiry.TouchedExpiryPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Expiry policies, measured with the clock of the store. */
@ConcordTest
class ExpiryTest {
    private static final Duration HOUR = Duration.ONE_HOUR;
    private static final long HALF = TimeUnit.MINUTES.toMillis(30);
    private static final long MORE = TimeUnit.MINUTES.toMillis(40);

    private final SharedStore shared;

    ExpiryTest(EmbeddedConcord store) {
        shared = new SharedStore(store);
    }

    @AfterEach
    void close() {
        shared.close();
    }

    private Cache<String, String> cache(Factory<? extends ExpiryPolicy> policy) {
        var cache = shared.manager()
                .createCache(
                        "users",
                        new MutableConfiguration<String, String>()
                                .setTypes(String.class, String.class)
                                .setExpiryPolicyFactory(policy));
        cache.put("alice", "admin");
        return cache;
    }

    private static MutableConfiguration<String, String> silent() {
        return new MutableConfiguration<String, String>().setTypes(String.class, String.class);
    }

    /** Containers create their caches without a policy, for example for sessions and logins. */
    @Test
    void a_cache_without_a_policy_uses_the_ttl_of_its_namespace() {
        shared.connect()
                .write(new DataOperation.CreateNamespace(
                        new Namespace("sessions"), Optional.of(new NamespaceSettings(2 * HALF, 0, 0)), false))
                .toCompletableFuture()
                .join();
        var cache = shared.manager().createCache("sessions", silent());
        cache.put("alice", "admin");

        shared.pass(HALF);
        assertThat(cache.containsKey("alice")).isTrue();
        shared.pass(MORE);

        assertThat(cache.containsKey("alice")).isFalse();
    }

    @Test
    void a_cache_without_a_policy_uses_the_ttl_that_is_configured_for_its_name() {
        var manager = shared.manager(SharedStore.environment(shared.connect(), "caches.sessions.time-to-live=1h"));
        var sessions = manager.createCache("sessions", silent());
        var users = manager.createCache("users", silent());
        sessions.put("alice", "1");
        users.put("alice", "1");

        shared.pass(HALF);
        sessions.put("alice", "2");
        shared.pass(MORE);
        assertThat(sessions.get("alice")).as("it was written 40 minutes ago").isEqualTo("2");
        shared.pass(MORE);

        assertThat(sessions.get("alice")).isNull();
        assertThat(users.get("alice")).isEqualTo("1");
    }

    @Test
    void the_created_policy_counts_from_the_creation() {
        var cache = cache(CreatedExpiryPolicy.factoryOf(HOUR));

        shared.pass(HALF);
        cache.put("alice", "reader");
        assertThat(cache.get("alice")).isEqualTo("reader");
        shared.pass(MORE);

        assertThat(cache.get("alice")).isNull();
    }

    @Test
    void the_modified_policy_counts_from_the_last_write() {
        var cache = cache(ModifiedExpiryPolicy.factoryOf(HOUR));

        shared.pass(HALF);
        cache.put("alice", "reader");
        shared.pass(MORE);
        assertThat(cache.get("alice")).isEqualTo("reader");
        shared.pass(HALF);

        assertThat(cache.get("alice")).isNull();
    }

    @Test
    void the_accessed_policy_counts_from_the_last_read_and_not_from_a_write() {
        var cache = cache(AccessedExpiryPolicy.factoryOf(HOUR));

        shared.pass(HALF);
        assertThat(cache.get("alice")).isEqualTo("admin");
        shared.pass(MORE);
        cache.put("alice", "reader");
        assertThat(cache.containsKey("alice")).isTrue();
        shared.pass(MORE);

        assertThat(cache.containsKey("alice")).isFalse();
    }

    @Test
    void the_touched_policy_counts_from_the_last_read_or_write() {
        var cache = cache(TouchedExpiryPolicy.factoryOf(HOUR));

        shared.pass(MORE);
        cache.put("alice", "reader");
        shared.pass(MORE);
        assertThat(cache.get("alice")).isEqualTo("reader");
        shared.pass(MORE);
        assertThat(cache.iterator().next().getValue()).isEqualTo("reader");
        shared.pass(MORE);
        assertThat(cache.containsKey("alice")).isTrue();
        shared.pass(MORE);

        assertThat(cache.containsKey("alice")).isFalse();
    }

    @Test
    void all_standard_policies_take_the_same_number_of_operations() {
        for (var policy : new ExpiryPolicy[] {
            new EternalExpiryPolicy(),
            new CreatedExpiryPolicy(HOUR),
            new ModifiedExpiryPolicy(HOUR),
            new AccessedExpiryPolicy(HOUR),
            new TouchedExpiryPolicy(HOUR)
        }) {
            var cache = cache(() -> policy);
            int before = shared.operations();

            cache.put("alice", "reader");
            cache.get("alice");
            cache.getAndPut("alice", "admin");
            cache.putIfAbsent("alice", "reader");
            cache.replace("alice", "reader");

            assertThat(shared.operations() - before).isEqualTo(6);
        }
    }

    @Test
    void a_custom_policy_decides_about_creation_access_and_update() {
        var cache = cache(() -> new ExpiryPolicy() {
            @Override
            public Duration getExpiryForCreation() {
                return Duration.ONE_DAY;
            }

            @Override
            public Duration getExpiryForAccess() {
                return Duration.TEN_MINUTES;
            }

            @Override
            public Duration getExpiryForUpdate() {
                return Duration.ONE_HOUR;
            }
        });

        shared.pass(Duration.ONE_HOUR.getAdjustedTime(0) + 1);
        cache.put("alice", "reader");
        shared.pass(Duration.TEN_MINUTES.getAdjustedTime(0) + 1);
        assertThat(cache.get("alice")).isEqualTo("reader");
        shared.pass(Duration.TEN_MINUTES.getAdjustedTime(0) + 1);

        assertThat(cache.get("alice")).isNull();
    }

    @Test
    void if_a_policy_throws_new_entries_never_expire_and_others_keep_their_expiry() {
        var cache = cache(() -> new ExpiryPolicy() {
            @Override
            public Duration getExpiryForCreation() {
                throw new IllegalStateException("creation");
            }

            @Override
            public Duration getExpiryForAccess() {
                throw new IllegalStateException("access");
            }

            @Override
            public Duration getExpiryForUpdate() {
                throw new IllegalStateException("update");
            }
        });

        cache.put("alice", "reader");
        shared.pass(Duration.ONE_DAY.getAdjustedTime(0) * 400);

        assertThat(cache.get("alice")).isEqualTo("reader");
    }
}
