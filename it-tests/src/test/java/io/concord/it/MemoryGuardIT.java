package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.protocol.Headers;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests of a store that has reached its memory limit. */
@BesideSharedCluster
@Tag("wide")
class MemoryGuardIT {
    private static final int STORE_BYTES_MAX = 2_000_000;
    private static final String PAGES = "/v1/namespaces/pages/kv/";
    private static final String VALUE = "x".repeat(100_000);

    @AutoClose
    private final EmbeddedHost host = EmbeddedHost.start(
            EmbeddedConcord.builder().setting("concord.limits.store-bytes-max", Integer.toString(STORE_BYTES_MAX)));

    private final Client node = host.client(TokenGroup.ADMIN);

    @Test
    void a_full_store_refuses_growing_writes_and_accepts_all_other_requests() throws IOException {
        var stored = fill();

        var refused = node.put("one-more", VALUE);
        assertThat(refused.statusCode()).isEqualTo(507);
        assertThat(Client.code(refused)).isEqualTo("storage-full");
        assertThat(Client.text(refused)).contains("the limit is " + STORE_BYTES_MAX, "concord.limits.store-bytes-max");
        assertThat(node.transact("{\"then\":[{\"op\":\"put\",\"key\":\"a\",\"value\":\"1\"}]}")
                        .statusCode())
                .isEqualTo(507);
        assertThat(node.get("big-0").statusCode()).isEqualTo(200);
        assertThat(node.status().getJsonNumber("memoryBytes").longValue()).isGreaterThan(STORE_BYTES_MAX);
        assertThat(node.status().getJsonNumber("memoryBytesMax").longValue()).isEqualTo(STORE_BYTES_MAX);

        assertThat(String.join("\n", host.takeLog()))
                .as("a warning, before anything was refused")
                .contains("more than 80 % of its limit of " + STORE_BYTES_MAX + " bytes");

        assertThat(node.delete("big-0").statusCode()).isEqualTo(204);
        var cleared = node.send("DELETE", "/v1/kv?prefix=", null);
        assertThat(Client.header(cleared, Headers.DELETED)).isEqualTo(Integer.toString(stored - 1));
    }

    @Test
    void a_full_history_drops_its_oldest_versions_and_writes_go_on() throws IOException {
        await().atMost(Duration.ofSeconds(30)).until(() -> historyNumber("bytesMax") == STORE_BYTES_MAX / 5);

        for (var i = 0; i < 2 * STORE_BYTES_MAX / VALUE.length(); i++) {
            assertThat(node.put("config/big", VALUE + i).statusCode()).isIn(201, 204);
        }

        assertThat(historyNumber("changes")).isEqualTo(3);
        assertThat(node.status().getJsonNumber("memoryBytes").longValue()).isGreaterThan(historyNumber("bytes"));
        assertThat(node.post("/v1/undo?key=config/big").statusCode()).isEqualTo(200);
    }

    @Test
    void caches_give_way_to_other_data_and_then_the_history_does() throws IOException {
        createCache("{\"evictable\":true}");
        for (var i = 0; i < 60; i++) {
            assertThat(cache("k" + i, VALUE)).isEqualTo(201);
        }
        for (var i = 0; i < 4; i++) {
            node.put("config/big", VALUE + i);
        }
        for (var i = 0; i < 10; i++) {
            assertThat(node.put("big-" + i, VALUE).statusCode()).isEqualTo(201);
        }
        await().until(() -> cached() <= 2);
        assertThat(historyNumber("changes")).isGreaterThanOrEqualTo(3);

        assertThat(fill()).isEqualTo(STORE_BYTES_MAX / VALUE.length() - 1);

        await().until(() -> cached() == 0 && historyNumber("bytes") == 0);
        assertThat(Client.text(node.put("one-more", VALUE)))
                .contains("bytes in the namespace 'default', 0 bytes of history");
        assertThat(cache("k", "v")).isEqualTo(507);
        assertThat(node.send("PUT", "/v1/namespaces/pages", null).statusCode())
                .as("an instance that starts")
                .isEqualTo(200);
        assertThat(String.join("\n", host.takeLog())).contains("more than 80 %");
    }

    @Test
    void popular_entries_survive_a_scan_of_a_limited_cache() throws IOException {
        createCache("{\"evictable\":true,\"maxEntries\":30}");
        for (var i = 0; i < 10; i++) {
            cache("popular" + i, "v");
        }
        for (var i = 0; i < 30; i++) {
            node.send("GET", PAGES + "popular" + i % 10, null);
        }

        for (var i = 0; i < 300; i++) {
            assertThat(cache("scanned" + i, "v")).isEqualTo(201);
        }

        await().until(() -> cached() == 30);
        for (var i = 0; i < 10; i++) {
            assertThat(node.send("GET", PAGES + "popular" + i, null).statusCode())
                    .isEqualTo(200);
        }
    }

    private void createCache(String settings) throws IOException {
        assertThat(node.send(
                                "PUT",
                                "/v1/namespaces/pages",
                                settings.getBytes(StandardCharsets.UTF_8),
                                "Content-Type",
                                "application/json")
                        .statusCode())
                .isEqualTo(201);
    }

    private int cache(String key, String value) throws IOException {
        return node.send("PUT", PAGES + key, value.getBytes(StandardCharsets.UTF_8))
                .statusCode();
    }

    private int cached() throws IOException {
        return Client.json(node.send("GET", "/v1/namespaces/pages", null)).getInt("entries");
    }

    private long historyNumber(String name) throws IOException {
        return Client.json(node.send("GET", "/v1/history/policies", null))
                .getJsonNumber(name)
                .longValue();
    }

    /** Puts entries until one is refused; returns how many were accepted. */
    private int fill() throws IOException {
        for (var i = 0; i < 2 * STORE_BYTES_MAX / VALUE.length(); i++) {
            if (node.put("big-" + i, VALUE).statusCode() == 507) {
                return i;
            }
        }
        throw new AssertionError("the store took twice what it may");
    }
}
