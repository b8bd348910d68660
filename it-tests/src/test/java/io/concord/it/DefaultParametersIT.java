package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests parameters that do not fit a request. A generated Go client sends them with their defaults. */
@OnBothHosts
class DefaultParametersIT {

    private final String name = UUID.randomUUID().toString();
    private final Client writer;

    DefaultParametersIT(Host host) {
        writer = host.client("n1", TokenGroup.WRITER);
    }

    @ParameterizedTest
    @CsvSource({"locks, shared=false, shared=true", "semaphores, permits=1, permits=2"})
    void a_renewal_accepts_only_the_default(String kind, String usual, String other) throws IOException {
        var path = "/v1/" + kind + "/" + name;
        var held = JsonMapper.shared().readTree(Client.text(writer.send("POST", path, null)));
        var renewal = path + "?token=" + held.path("token").asLong() + "&";

        assertThat(writer.send("POST", renewal + usual, null).statusCode()).isEqualTo(200);
        assertThat(writer.send("POST", renewal + other, null).statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({"limit=100&keys-only=false, 404", "limit=5, 400", "keys-only=true, 400"})
    void a_read_of_one_key_accepts_only_the_defaults_of_a_list(String query, int status) throws IOException {
        assertThat(writer.send("GET", "/v1/kv?key=" + name + "&" + query, null).statusCode())
                .isEqualTo(status);
    }

    @Test
    void a_streamed_list_accepts_the_default_limit() throws IOException {
        var list = writer.send("GET", "/v1/kv?limit=100&prefix=" + name, null, "Accept", "application/x-ndjson");

        assertThat(list.statusCode()).isEqualTo(200);
    }
}
