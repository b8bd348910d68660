package io.concord.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

/** The settings of a node in an operator's own server. */
class OwnServerReaderTest {
    private static final String LOCATION = "mp.jwt.verify.publickey.location";

    @Test
    void missing_protections_and_wrong_settings_are_named_at_once() {
        var config = config(Map.of(
                "concord.node.id", "not an id", "concord.https.client-authorities", "ca.pem", LOCATION, "missing.pem"));
        var server = new HostServer(false, Map.of(), List.of("the gate is missing"));

        var refusal =
                catchThrowableOfType(InvalidConfigurationException.class, () -> ConfigReader.read(config, server));

        assertThat(refusal)
                .hasMessageContainingAll(
                        "the gate is missing",
                        "concord.node.id is 'not an id'",
                        "no effect in your own Open Liberty",
                        LOCATION + " cannot be used");
    }

    @Test
    void the_server_fills_in_only_what_is_not_set() {
        var server = new HostServer(false, Map.of(LOCATION, "https://login.example.com/keys"), List.of());

        assertThat(OwnServerReader.providerKey(config(Map.of()), server))
                .contains(new ProviderKey("https://login.example.com/keys", true));
        assertThat(OwnServerReader.providerKey(config(Map.of(LOCATION, "key.pem")), server))
                .contains(new ProviderKey("key.pem", true));
    }

    @Test
    void the_settings_of_another_application_for_the_client_are_no_mistake() {
        var values = new ConfigValues(Map.of("concord.client.endpoints", "x", "concord.config.prefix", "x"));

        UnknownKeys.report(values);

        assertThat(values.problems()).isEmpty();
    }

    private static Config config(Map<String, String> settings) {
        return new SmallRyeConfigBuilder().withDefaultValues(settings).build();
    }
}
