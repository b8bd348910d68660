package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the empty header of a script with an unset variable, and those that Jersey's Rest Client sends for null. */
@OnBothHosts
class EmptyHeadersIT {

    private final String key = UUID.randomUUID().toString();
    private final String entry = "/v1/kv/" + key;
    private final Host host;
    private final Client writer;

    EmptyHeadersIT(Host host) {
        this.host = host;
        writer = host.client("n1", TokenGroup.WRITER);
    }

    @ParameterizedTest
    @CsvSource({
        "If-Match, 400",
        "If-None-Match, 400",
        "If-Unmodified-Since, 400",
        "Idempotency-Key, 400",
        "Concord-Deadline, 400",
        "Concord-Fence, 400",
        "Concord-Cluster, 503"
    })
    void an_empty_guard_is_refused(String name, int status) throws IOException {
        assertThat(status("PUT", entry, name, "")).isEqualTo(status);
        assertThat(status("POST", entry + "?op=increment", name, "")).isEqualTo(status);
        assertThat(status("DELETE", entry, name, "")).isEqualTo(status);
        assertThat(status("GET", entry)).isEqualTo(404);
    }

    @Test
    void an_empty_reason_counts_as_absent() throws IOException {
        assertThat(status("PUT", entry, "Concord-Reason", "")).isEqualTo(201);
    }

    @Test
    void empty_headers_count_as_absent_if_the_request_has_all_of_its_operation() throws IOException {
        assertThat(status("PUT", entry, allHeaders(""))).isEqualTo(201);
        assertThat(status("GET", entry, "If-Match", "", "If-None-Match", "")).isEqualTo(200);
        assertThat(status("DELETE", entry, allHeaders("nightly;1"))).isEqualTo(412);
        assertThat(status("DELETE", entry, "If-Match", "", "Concord-Fence", "")).isEqualTo(400);
    }

    @Test
    void a_single_empty_header_counts_as_absent_only_for_jersey() throws IOException {
        var grant = "/v1/leases?ttl=5s";

        assertThat(status("POST", grant, "Idempotency-Key", key, "Concord-Deadline", ""))
                .isEqualTo(400);
        assertThat(status("POST", grant, "Idempotency-Key", key, "Concord-Deadline", "", "User-Agent", "Jersey/3.1"))
                .isBetween(200, 201);
    }

    @Test
    void an_empty_header_beside_a_condition_is_refused() throws IOException {
        assertThat(status("PUT", entry, "If-Match", "", "If-Match", "\"17\"")).isEqualTo(400);
    }

    @Test
    void an_empty_entity_tag_matches_nothing() throws IOException {
        assertThat(status("PUT", entry, "If-Match", "\"\"")).isEqualTo(412);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--fence=", "--fence= "})
    void the_command_line_refuses_a_blank_fence(String option) throws IOException {
        var ended = Shell.of(host, TokenGroup.WRITER).concord("put", key, "intruder", option);

        assertThat(ended.exitCode()).isEqualTo(4);
        assertThat(ended.err()).contains("--fence is empty");
        assertThat(status("GET", entry)).isEqualTo(404);
    }

    private static String[] allHeaders(String fence) {
        var empty = Stream.of("If-Match", "If-None-Match", "Idempotency-Key", "Concord-Deadline", "Concord-Reason")
                .flatMap(name -> Stream.of(name, ""));
        return Stream.concat(empty, Stream.of("Concord-Fence", fence)).toArray(String[]::new);
    }

    private int status(String method, String target, String... headers) throws IOException {
        return writer.send(method, target, null, headers).statusCode();
    }
}
