package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.RefusedException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application needs permissions only for its own caches, and survives the end of its token. */
@Tag("wide")
class CachePermissionsTest {
    private static final String[] ALL = {"read", "write", "delete"};
    private static final String TAGGED = "concord.cache.defaults.tags=catalog";

    private final Company company;

    CachePermissionsTest(@TempDir Path files) {
        company = new Company(files);
    }

    @AfterEach
    void close() {
        company.close();
    }

    @Test
    void an_expired_token_is_an_outage_until_the_next_one(@TempDir Path secrets) throws IOException {
        var reader = company.start(company.tokenFor("prices", ALL)).load("prices", "tea", "old");
        var file = Files.writeString(secrets.resolve("token"), company.token("10s", "prices", ALL));
        var shop = company.start("concord.client.token-file=" + file).load("prices", "tea", "old");
        var meters = new SimpleMeterRegistry();
        new ConcordCacheMeters(Objects.requireNonNull(shop.caches().getConcordCache("prices")), List.of())
                .bindTo(meters);
        var remaining = meters.get("cache.token.remaining").gauge();
        assertThat(remaining.value()).isBetween(0.0, 10.0);

        await().atMost(Company.PATIENCE).until(() -> !shop.has("prices", "tea"));
        shop.cache("prices").evict("tea");

        assertThat(shop.cache("prices").get("tea", () -> "new")).isEqualTo("new");
        assertThat(meters.get("cache.offline").gauge().value()).isOne();
        assertThat(meters.get("cache.unsent.evictions").gauge().value()).isOne();
        assertThat(company.log.toString()).contains("The token for Concord", "refuses the token");
        assertThat(ClusterPing.of(shop.caches().getCacheManager().unwrap(ConcordCaches.class), Company.PATIENCE, true))
                .matches(ClusterPing::isUp);

        Files.writeString(file, company.token("1h", "prices", ALL));
        await().atMost(Company.PATIENCE)
                .until(() -> !reader.load("prices", 0, 0).has("prices", "tea"));
        assertThat(shop.load("prices", "tea", "new").has("prices", "tea")).isTrue();
        assertThat(remaining.value()).isGreaterThan(3_000);
    }

    @Test
    void a_missing_permission_is_named_with_its_command_before_an_eviction_needs_it() {
        var token = company.tokenFor("prices", "read", "write");
        var shop = company.start(token).load("prices", "tea", "old");
        var other = company.start(token).load("prices", "tea", "old");
        var command =
                "concord token create --grant 'read+write:prices:**' --grant 'read+write+delete:prices:**' -- 'shop'";

        await().atMost(Company.PATIENCE)
                .untilAsserted(() -> assertThat(company.log.toString())
                        .contains("cache 'prices' lacks a permission: the token may not delete", command));

        shop.cache("prices").evict("tea");
        assertThat(other.has("prices", "tea")).isFalse();
        assertThatThrownBy(() -> shop.caches().evictTag("catalog"))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(command);
    }

    @Test
    void a_tag_is_evicted_from_the_caches_that_the_token_names() {
        var token = company.tokenFor("prices", ALL);
        var reader = company.start(token, TAGGED).load("prices", "tea", "old");
        var stranger = company.start(company.tokenFor("offers", ALL), TAGGED).load("offers", "tea", "old");

        company.start(token).caches().evictTag("catalog");

        assertThat(reader.has("prices", "tea")).isFalse();
        assertThat(stranger.has("offers", "tea")).isTrue();
    }

    @Test
    void applications_with_a_prefix_cannot_read_or_clear_the_caches_of_each_other() {
        var ofShop = company.token("1h", "shop.**", ALL);
        var shop = start("shop.", ofShop).load("users", "alice", "customer");
        var billing = start("billing.", company.token("1h", "billing.**", ALL)).load("users", "alice", "debtor");

        start("shop.", ofShop).caches().evictTag("catalog");
        assertThat(shop.has("users", "alice")).isFalse();
        shop.cache("users").clear();
        start("shop.", company.store.token()).caches().evictTag("catalog");

        var intruder = start("billing.", ofShop);
        assertThatThrownBy(() -> intruder.cache("users").get("alice")).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> intruder.cache("users").clear()).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> intruder.caches().evictTag("catalog")).isInstanceOf(RefusedException.class);
        assertThat(company.send(ofShop, "GET", "/v1/caches", "").body())
                .contains("shop.users")
                .doesNotContain("billing");
        assertThat(billing.cache("users").get("alice", () -> "lost")).isEqualTo("debtor");
    }

    private Company.Instance start(String prefix, String token) {
        return company.start("concord.client.cache-prefix=" + prefix, "concord.client.token=" + token, TAGGED);
    }
}
