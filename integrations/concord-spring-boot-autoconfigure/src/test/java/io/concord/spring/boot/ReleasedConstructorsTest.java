package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.spring.Fallback;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** The records of properties keep the constructors of earlier releases, and Spring Boot does not use them. */
@SuppressWarnings("deprecation")
class ReleasedConstructorsTest {
    @Test
    void the_old_constructors_give_newer_settings_their_defaults() {
        var entries = new CacheEntryProperties(Duration.ofHours(1), "shop", Set.of("eu"), Fallback.MISS, Fallback.FAIL);

        var caches = new ConcordCacheProperties(entries, Map.of(), false, true, true);

        assertThat(caches)
                .isEqualTo(bound(Map.of(
                        "concord.cache.defaults.time-to-live", "1h",
                        "concord.cache.defaults.key-prefix", "shop",
                        "concord.cache.defaults.tags", "eu",
                        "concord.cache.defaults.on-incompatible-value", "miss",
                        "concord.cache.defaults.on-unavailable", "fail",
                        "concord.cache.create-on-missing", "false",
                        "concord.cache.transaction-aware", "true",
                        "concord.cache.enable-statistics", "true")));
    }

    @Test
    void boot_binds_the_settings_that_only_the_canonical_constructors_have() {
        var caches = bound(Map.of(
                "concord.cache.fail-after-commit", "true",
                "concord.cache.defaults.await-writes", "false",
                "concord.cache.caches.books.allow-null-values", "false"));

        assertThat(caches.failAfterCommit()).isTrue();
        assertThat(caches.defaults().awaitWrites()).isFalse();
        assertThat(caches.caches())
                .containsEntry("books", new CacheEntryProperties(null, null, null, null, null, false, null));
    }

    private static ConcordCacheProperties bound(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate(ConcordCacheProperties.PREFIX, ConcordCacheProperties.class);
    }
}
