package io.concord.embedded;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.client.Concord;
import io.concord.jcache.ConcordCachingProvider;
import java.util.Properties;
import javax.cache.configuration.MutableConfiguration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client without a token names its settings. All adapters get these words from the client's transport. */
class MissingTokenTest {
    private final EmbeddedConcord store = EmbeddedConcord.builder().start();

    @AfterEach
    void stop() {
        store.close();
    }

    @Test
    void the_client_names_the_settings() {
        try (var client = Concord.builder().endpoints(store.endpoint()).connect()) {
            assertNamesSettings(() -> client.entries().get("greeting"));
            assertNamesSettings(() -> client.locks().tryAcquire("nightly"));
        }
    }

    @Test
    void jcache_names_the_settings() {
        var settings = new Properties();
        settings.setProperty("concord.client.endpoints", store.endpoint());
        try (var provider = new ConcordCachingProvider()) {
            assertNamesSettings(() -> provider.getCacheManager(provider.getDefaultURI(), null, settings)
                    .createCache("visits", new MutableConfiguration<String, String>())
                    .put("alice", "1"));
        }
    }

    @Test
    void a_wrong_token_is_not_called_missing() {
        try (var client =
                Concord.builder().endpoints(store.endpoint()).token("wrong").connect()) {
            assertThatThrownBy(() -> client.entries().get("greeting"))
                    .hasMessageContaining("unauthorized")
                    .hasMessageNotContaining("has no token");
        }
    }

    private static void assertNamesSettings(ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContainingAll("has no token", "CONCORD_TOKEN", "concord.client.token-file")
                .hasMessageNotContaining("Authorization");
    }
}
