package io.concord.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the settings for the login at a provider. */
class ConsoleReaderTest {
    private static final String CLIENT_ID = "concord.console.client-id";
    private static final String ISSUER = "mp.jwt.verify.issuer";

    @Test
    void the_issuer_of_tokens_is_the_default_and_only_a_client_id_enables_the_login() {
        var with = new ConfigValues(Map.of(CLIENT_ID, "console", ISSUER, "https://login.example.com/"));
        var without = new ConfigValues(Map.of(ISSUER, "https://login.example.com/"));

        var provider = new ConsoleReader(with).read().provider().orElseThrow();

        assertThat(provider.issuer()).isEqualTo("https://login.example.com/");
        assertThat(provider.origins()).containsExactly("https://login.example.com");
        assertThat(new ConsoleReader(without).read()).isEqualTo(new ConsoleSettings(true, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "staff", "javascript:alert(1)", "https://*", "https://a; script-src *", "https://a@b"})
    void an_issuer_must_be_a_url(String issuer) {
        var values = new ConfigValues(Map.of(CLIENT_ID, "console", ISSUER, issuer));

        assertThat(new ConsoleReader(values).read().provider()).isEmpty();
        assertThat(values.problems()).singleElement().asString().contains("concord.console.issuer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "https://a/token", "https://a,", "https://a; script-src *"})
    void further_origins_must_be_origins(String origins) {
        var values = new ConfigValues(
                Map.of(CLIENT_ID, "console", ISSUER, "https://a", "concord.console.provider-origins", origins));

        new ConsoleReader(values).read();

        assertThat(values.problems()).singleElement().asString().startsWith("concord.console.provider-origins is");
    }
}
