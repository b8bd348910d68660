package io.concord.cli.dev.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerSettingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"sixteen-letters.", "q83vEjRWeJCrze8SNFZ4+/==", "1b4e28ba-2fa1-11d2-883f-0016d3cca427"})
    void a_token_comes_from_a_variable_or_a_file(String token, @TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("token"), token + "\n");

        assertThat(with("CONCORD_TOKEN", token).givenToken()).contains(token);
        assertThat(with("CONCORD_TOKEN", "'" + token + "'").givenToken()).contains(token);
        assertThat(with("CONCORD_TOKEN_FILE", file.toString()).givenToken()).contains(token);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hunter2-fifteen", "hunter2 with some blanks", "hunter2-has-two\nlines-of-text"})
    void a_short_or_malformed_token_is_refused_and_not_shown(String token) {
        assertThatThrownBy(with("CONCORD_TOKEN", token)::givenToken)
                .hasMessageContainingAll("CONCORD_TOKEN", "16 to 1024")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void a_token_of_another_cluster_is_refused() {
        assertThatThrownBy(with("CONCORD_TOKEN", "eyJhbGciOiJIUzI1NiJ9.e30.c2ln")::givenToken)
                .hasMessageContaining("a signed token");
    }

    @Test
    void two_tokens_are_refused() {
        var settings = new ContainerSettings(Map.of("CONCORD_TOKEN", "a", "CONCORD_TOKEN_FILE", "b"));

        assertThatThrownBy(settings::givenToken).hasMessageContaining("set only one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "0", "65536", "http"})
    void an_invalid_port_is_refused(String port) {
        assertThatThrownBy(with("CONCORD_HTTP_PORT", port)::port).hasMessageContaining("CONCORD_HTTP_PORT is '" + port);
    }

    @Test
    void the_volume_of_a_member_is_refused(@TempDir Path volume) throws IOException {
        Files.createDirectory(volume.resolve("raft"));

        assertThatThrownBy(with("CONCORD_DATA_DIR", volume.toString())::directory)
                .hasMessageContaining("the data of a cluster's member");
    }

    @Test
    void settings_without_an_effect_are_named() {
        var settings = new ContainerSettings(
                Map.of("CONCORD_AUTH_ENABLED", "false", "CONCORD_HTTPS_PORT", "9443", "HOME", "/"));

        assertThat(settings.ignored()).containsExactly("CONCORD_AUTH_ENABLED");
    }

    private static ContainerSettings with(String name, String value) {
        return new ContainerSettings(Map.of(name, value));
    }
}
