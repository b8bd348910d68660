package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.interceptor.SimpleKey;

/** The keys and values of a private cache stay in the application. */
@Tag("wide")
class PrivateCachesTest {
    private static final String EVICT = "/v1/caches/evict?namespace=logins&timeout=30s&";

    private final Company company;
    private final String token;

    PrivateCachesTest(@TempDir Path files) {
        company = new Company(files);
        token = company.tokenFor("*", "read", "write", "delete");
    }

    @AfterEach
    void close() {
        company.close();
    }

    @Test
    void no_file_log_or_backup_has_a_key_after_changes_an_outage_and_an_operators_visit() throws IOException {
        var one = company.start(token).load("logins", "secret-kept", "secret-iban");
        var other = company.start(token).load("logins", "secret-kept", "secret-iban");
        var typed = new SimpleKey("alice", "secret-typed");
        other.load("logins", typed, true).load("logins", "secret-stored", true).load("logins", "secret-evicted", true);
        one.cache("logins").evict("secret-evicted");
        one.cache("logins").put("secret-put", "secret-iban");
        company.awaitListed("logins", "\"private\":true");

        var search = company.asAdmin("GET", "/v1/caches/entries?search=secret&timeout=30s");
        var entry = company.asAdmin("GET", "/v1/caches/entry?namespace=logins&key=s:secret-kept&timeout=30s");
        var byKey = company.asAdmin("POST", EVICT + "key=alice,secret-typed");
        company.asAdmin("POST", EVICT + "stored-key=s:secret-stored");
        var mistyped = company.asAdmin("POST", EVICT + "key=secret-mistyped&exact=true");
        company.send("no-token", "POST", EVICT + "key=secret-refused", "");

        assertThat(search.body()).contains("\"entries\":[]", "\"private\":[\"logins\"]");
        assertThat(entry.body()).contains("is private");
        assertThat(byKey.body()).contains("\"widened\":false");
        assertThat(mistyped.status()).isEqualTo(409);
        assertThat(other.has("logins", typed) || other.has("logins", "secret-stored"))
                .isFalse();
        assertThat(other.has("logins", "secret-kept")).isTrue();

        var outage = company.store.makeUnavailable();
        one.cache("logins").evict("secret-kept");
        assertThat(one.has("logins", "secret-put")).isFalse();
        outage.close();
        await().atMost(Company.PATIENCE).until(() -> !other.load("logins", 0, 0).has("logins", "secret-kept"));
        company.awaitListed("logins", "outageAt");

        assertThat(company.asAdmin("GET", "/v1/caches").body()).contains("\"delays\":0");
        assertThat(company.asAdmin("POST", "/v1/cluster/snapshot").status()).isEqualTo(200);
        assertThat(company.stored() + company.log + company.asAdmin("GET", "/v1/cluster/backup"))
                .contains("logins", "/v1/caches/entries", "/v1/caches/entry")
                .doesNotContain("secret-");
    }

    @Test
    void beside_shared_values_an_eviction_reaches_all_instances_without_logging_its_key() throws IOException {
        var shared =
                company.start(token, "concord.cache.defaults.values=shared").load("logins", "alice", "old");
        var one = company.start(token).load("logins", "secret-key", "old");
        var other = company.start(token).load("logins", "secret-key", "old");

        one.cache("logins").evict("secret-key");
        one.cache("logins").put("secret-put", "new");

        assertThat(other.has("logins", "secret-key")).isFalse();
        assertThat(shared.has("logins", "alice") && one.has("logins", "secret-put"))
                .isTrue();
        assertThat(company.stored()).doesNotContain("secret-");
        assertThat(company.log.toString()).contains("contents=private has no effect on cache 'logins'");
    }

    @Test
    void shared_entries_that_are_not_evictable_stay() throws IOException {
        var kept = "concord.cache.defaults.evictable=false";
        var shared = company.start(token, kept, "concord.cache.defaults.values=shared")
                .load("logins", "alice", "old")
                .load("logins", "bob", "old");
        var one = company.start(token, kept).load("logins", "secret-key", "old");
        var other = company.start(token, kept).load("logins", "secret-key", "old");

        one.cache("logins").evict("secret-key");
        one.cache("logins").evict("bob");

        assertThat(other.has("logins", "secret-key") || shared.has("logins", "bob"))
                .isFalse();
        assertThat(shared.has("logins", "alice")).isTrue();
        assertThat(company.stored()).doesNotContain("secret-");
    }

    @Test
    void a_reader_that_poses_as_an_instance_gets_no_typed_key() {
        company.start(token).load("logins", "secret-key", true);
        company.awaitListed("logins", "\"private\":true");
        var reader = company.token("1h", "*", "read");
        var report = "{\"id\":\"1f\",\"application\":\"dashboard\",\"number\":1}";

        company.asAdmin("POST", EVICT + "key=secret-key");

        assertThat(company.send(reader, "POST", "/v1/caches/reports", report).body())
                .contains("\"questions\":[]");
    }

    @Test
    void one_cache_can_be_visible_and_looking_at_it_is_audited() {
        company.start(token, "concord.cache.caches.prices.contents=visible")
                .load("prices", "tea", "cheap")
                .load("logins", "secret-key", true);
        company.awaitListed("logins", "\"private\":true");

        var search = company.asAdmin("GET", "/v1/caches/entries?timeout=30s");

        assertThat(search.body()).contains("cheap", "\"private\":[\"logins\"]").doesNotContain("secret-");
        await().atMost(Company.PATIENCE).until(() -> company.stored().contains("/v1/caches/entries"));
    }
}
