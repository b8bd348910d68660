package io.concord.jdbc.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.Cache;

/** Concord treats loads as Redis does with {@code allkeys-lru}, and puts as Redis does with {@code noeviction}. */
@Tag("long")
class RedisFullStoreTest {
    private static final int STORE_BYTES = 8 << 20;
    private static final int PAGE_BYTES = 32 << 10;
    private static final int TOO_MANY_PAGES = 2 * STORE_BYTES / PAGE_BYTES;

    private Servers servers;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        servers = new Servers(
                directory, EmbeddedConcord.builder().setting("concord.limits.store-bytes-max", "" + STORE_BYTES));
        servers.redis.configure("maxmemory", "" + STORE_BYTES);
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    @ParameterizedTest
    @EnumSource
    void a_store_full_of_loads_accepts_puts_and_caches_new_keys(Provider provider) {
        var instance = instance(provider, "allkeys-lru");
        var pages = instance.cache("pages");
        fillWithLoads(pages);

        for (int key = 0; key < 20; key++) {
            instance.cache("drafts").put(key, page(key));
        }

        await().until(() -> {
            pages.get("news", () -> page(0));
            return pages.get("news") != null;
        });
    }

    @Test
    void concord_drops_no_put_to_make_room_for_loads() {
        var pages = servers.start(Provider.CONCORD, new Instance.Setup(false, Instance.OnJpa.class))
                .cache("pages");
        IntStream.range(0, 20).forEach(key -> pages.put("draft " + key, page(key)));

        fillWithLoads(pages);

        assertThat(IntStream.range(0, 20)).allMatch(key -> page(key).equals(pages.get("draft " + key, String.class)));
    }

    @ParameterizedTest
    @EnumSource
    void a_store_full_of_puts_refuses_the_next_and_keeps_the_others(Provider provider) {
        var drafts = instance(provider, "noeviction").cache("drafts");
        var accepted = new ArrayList<Integer>();

        assertThatThrownBy(() -> {
                    for (int key = 0; key < TOO_MANY_PAGES; key++) {
                        drafts.put(key, page(key));
                        accepted.add(key);
                    }
                })
                .isInstanceOf(RuntimeException.class);

        assertThat(accepted).hasSizeGreaterThan(20).allMatch(key -> page(key).equals(drafts.get(key, String.class)));
    }

    private Instance instance(Provider provider, String policyOfRedis) {
        servers.redis.configure("maxmemory-policy", policyOfRedis);
        return servers.start(provider, new Instance.Setup(false, Instance.OnJpa.class));
    }

    private static void fillWithLoads(Cache pages) {
        IntStream.range(0, TOO_MANY_PAGES).forEach(key -> {
            pages.get(key, () -> page(key));
            // This read waits until the load is stored or refused.
            pages.get(key);
        });
    }

    /** Returns random characters, so that compression saves little. */
    private static String page(int seed) {
        return new String(new Random(seed).ints(PAGE_BYTES, '#', '~').toArray(), 0, PAGE_BYTES);
    }
}
