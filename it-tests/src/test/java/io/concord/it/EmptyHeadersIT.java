package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the empty headers that Jersey's Rest Client sends for parameters that are null. */
@OnBothHosts
class EmptyHeadersIT {

    private final String entry = "/v1/kv/" + UUID.randomUUID();
    private final Client writer;

    EmptyHeadersIT(Host host) {
        writer = host.client("n1", TokenGroup.WRITER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "If-Match",
                "If-None-Match",
                "Idempotency-Key",
                "Concord-Deadline",
                "Concord-Fence",
                "Concord-Cluster"
            })
    void an_empty_header_counts_as_absent(String name) throws IOException {
        assertThat(writer.send("POST", entry + "?op=increment", null, name, "").statusCode())
                .isEqualTo(200);
        assertThat(writer.send("GET", entry, null, name, "").statusCode()).isEqualTo(200);
        assertThat(writer.send("DELETE", entry, null, name, "").statusCode()).isEqualTo(204);
    }

    @Test
    void an_empty_header_hides_no_condition() throws IOException {
        String[] headers = {"If-Match", "", "If-Match", "\"17\""};

        assertThat(writer.send("PUT", entry, new byte[1], headers).statusCode()).isEqualTo(412);
        assertThat(writer.send("POST", entry + "?op=increment", null, headers).statusCode())
                .isEqualTo(400);
    }

    @Test
    void an_empty_entity_tag_matches_nothing() throws IOException {
        assertThat(writer.send("PUT", entry, new byte[1], "If-Match", "\"\"").statusCode())
                .isEqualTo(412);
    }
}
