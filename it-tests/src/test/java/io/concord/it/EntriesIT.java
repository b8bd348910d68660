package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of reading, writing and deleting entries over HTTP. */
@OnBothHosts
class EntriesIT {
    private static final int VALUE_BYTES_MAX = 1 << 20;

    private final Client n1;
    private final Client n2;
    private final Client n3;

    EntriesIT(Host host) {
        n1 = host.client("n1", TokenGroup.WRITER);
        n2 = host.client("n2", TokenGroup.WRITER);
        n3 = host.client("n3", TokenGroup.WRITER);
    }

    @Test
    void a_write_acknowledged_by_one_node_is_read_on_all_others() throws IOException {
        var clients = new Client[] {n1, n2, n3};

        for (var i = 0; i < 60; i++) {
            assertThat(clients[i % 3].put("shared", "value " + i).statusCode()).isIn(201, 204);

            assertThat(Client.text(clients[(i + 1) % 3].get("shared"))).isEqualTo("value " + i);
            assertThat(Client.text(clients[(i + 2) % 3].get("shared"))).isEqualTo("value " + i);
        }
    }

    @Test
    void an_entry_is_created_replaced_and_deleted() throws IOException {
        n1.delete("life");

        var created = n1.put("life", "one");
        var replaced = n2.put("life", "two");
        var read = n3.get("life");
        var deleted = n1.delete("life");

        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(Client.header(created, "Concord-Version")).isEqualTo("1");
        assertThat(replaced.statusCode()).isEqualTo(204);
        // RFC 9110 §8.6.
        assertThat(replaced.headers().firstValue("Content-Length")).isEmpty();
        assertThat(Client.header(replaced, "Concord-Version")).isEqualTo("2");
        assertThat(Client.header(read, "ETag")).isEqualTo(Client.header(replaced, "ETag"));
        assertThat(Client.header(read, "Concord-Create-Revision"))
                .isEqualTo(Client.header(created, "Concord-Revision"));
        assertThat(deleted.statusCode()).isEqualTo(204);
        assertThat(Client.header(deleted, "Concord-Deleted")).isEqualTo("1");
        assertThat(Client.header(n2.delete("life"), "Concord-Deleted")).isEqualTo("0");
        assertThat(n3.get("life").statusCode()).isEqualTo(404);
        assertThat(Client.code(n3.get("life"))).isEqualTo("not-found");
    }

    @Test
    void a_conditional_write_is_refused_if_the_entry_has_changed() throws IOException {
        n1.delete("conditional");

        var created = n1.put("conditional", "one", "If-None-Match", "*");
        var again = n2.put("conditional", "other", "If-None-Match", "*");
        var tag = Client.header(created, "ETag");
        var replaced = n2.put("conditional", "two", "If-Match", tag);
        var stale = n3.put("conditional", "three", "If-Match", tag);

        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(again.statusCode()).isEqualTo(412);
        assertThat(Client.header(again, "ETag")).isEqualTo(tag);
        assertThat(replaced.statusCode()).isEqualTo(204);
        assertThat(stale.statusCode()).isEqualTo(412);
        assertThat(Client.code(stale)).isEqualTo("precondition-failed");
        assertThat(Client.text(n1.get("conditional"))).isEqualTo("two");
    }

    @Test
    void a_conditional_read_is_refused_if_the_entry_has_changed() throws IOException {
        var created = n1.put("excluded", "one");
        var tag = Client.header(created, "ETag");
        var date = Client.header(n1.get("excluded"), "Last-Modified");

        assertThat(n2.send("GET", Client.kv("excluded"), null, "If-Match", tag).statusCode())
                .isEqualTo(200);
        assertThat(n2.send("GET", Client.kv("excluded"), null, "If-Unmodified-Since", date)
                        .statusCode())
                .isEqualTo(200);
        var earlier =
                n2.send("GET", Client.kv("excluded"), null, "If-Unmodified-Since", "Thu, 01 Jan 2026 00:00:00 GMT");
        var other = n2.send("GET", Client.kv("excluded"), null, "If-Match", "\"1\"");

        assertThat(earlier.statusCode()).isEqualTo(412);
        assertThat(other.statusCode()).isEqualTo(412);
        assertThat(Client.header(other, "ETag")).isEqualTo(tag);
    }

    /** If the server ignored the condition, it would do what the client wanted to prevent. */
    @ParameterizedTest
    @ValueSource(strings = {"If-Match", "If-None-Match", "If-Unmodified-Since"})
    void a_condition_is_refused_where_the_operation_does_not_support_it(String condition) throws IOException {
        for (var target : List.of(
                "POST /v1/leases?ttl=10s",
                "POST /v1/kv/counter?op=increment",
                "POST /v1/cluster/snapshot",
                "GET /v1/kv?prefix=counter")) {
            var request = target.split(" ");
            var response = n1.send(request[0], request[1], null, condition, "*");

            assertThat(response.statusCode()).as(target).isEqualTo(400);
            assertThat(Client.text(response)).contains("takes no " + condition);
        }
    }

    @Test
    void a_retry_with_the_same_id_is_applied_once_on_any_node() throws IOException {
        n1.delete("retried");

        var first = n1.put("retried", "once", "Idempotency-Key", "retry-1");
        var second = n2.put("retried", "once", "Idempotency-Key", "retry-1");
        var misused = n3.put("retried", "twice", "Idempotency-Key", "retry-1");

        assertThat(second.statusCode()).isEqualTo(201);
        assertThat(Client.header(second, "ETag")).isEqualTo(Client.header(first, "ETag"));
        assertThat(Client.header(first, "Concord-Replayed")).isEmpty();
        assertThat(Client.header(second, "Concord-Replayed")).isEqualTo("true");
        assertThat(misused.statusCode()).isEqualTo(422);
        assertThat(Client.code(misused)).isEqualTo("request-id-reused");
    }

    @Test
    void a_stale_read_returns_its_revision() throws IOException {
        n1.put("stale", "value");

        var read = n1.send("GET", Client.kv("stale") + "&consistency=stale", null);

        assertThat(read.statusCode()).isIn(200, 404);
        assertThat(Client.header(read, "Concord-Revision")).matches("\\d+");
    }

    @Test
    void a_read_returns_304_if_the_client_has_the_current_entry() throws IOException {
        var tag = Client.header(n1.put("cached", "value"), "ETag");

        assertThat(n2.send("GET", Client.kv("cached"), null, "If-None-Match", tag)
                        .statusCode())
                .isEqualTo(304);
        assertThat(n2.send("GET", Client.kv("cached"), null, "If-None-Match", "\"0\"")
                        .statusCode())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text/plain",
                "text/plain;charset=UTF-8",
                "text/plain;  charset=\"utf-8\"; x",
                "application/json",
                "application/x-www-form-urlencoded",
                "multipart/form-data; boundary=b",
                "image/png",
                "application/vnd.example+cbor; v=\"1;2\"",
                "application/octet-stream"
            })
    void a_value_and_its_content_type_are_returned_unchanged(String contentType) throws IOException {
        var bytes = new byte[4096];
        new Random(7).nextBytes(bytes);
        var form = "a=b&c=%20&a=d".getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(form, 0, bytes, 0, form.length);

        n1.send("PUT", "/v1/kv/typed", bytes, "Content-Type", contentType);
        var read = n2.get("typed");

        assertThat(read.body()).isEqualTo(bytes);
        assertThat(Client.header(read, "Content-Type")).isEqualTo(contentType);
    }

    @Test
    void an_empty_value_without_a_content_type_is_stored() throws IOException {
        assertThat(n1.send("PUT", "/v1/kv/empty", new byte[0]).statusCode()).isIn(201, 204);

        var read = n2.get("empty");

        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(read.body()).isEmpty();
        assertThat(Client.header(read, "Content-Type")).isEqualTo("application/octet-stream");
    }

    @Test
    void a_value_larger_than_one_mebibyte_is_refused() throws IOException {
        var largest = new byte[VALUE_BYTES_MAX];
        new Random(1).nextBytes(largest);

        assertThat(n1.send("PUT", "/v1/kv/large", largest).statusCode()).isIn(201, 204);
        assertThat(n2.get("large").body()).isEqualTo(largest);

        var refused = n1.send("PUT", "/v1/kv/large", new byte[VALUE_BYTES_MAX + 1]);
        assertThat(refused.statusCode()).isEqualTo(413);
        assertThat(Client.code(refused)).isEqualTo("too-large");
        assertThat(Client.text(refused)).contains("1048577", "1048576", "concord.limits.value-bytes-max");
        assertThat(n3.get("large").body()).isEqualTo(largest);
    }

    @Test
    void a_chunked_value_that_is_too_large_is_refused() throws IOException {
        var response = RawHttp.chunkedPut(n1, "/v1/kv/chunked", VALUE_BYTES_MAX + 1);

        assertThat(response).startsWith("HTTP/1.1 413");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "//",
                "a//b",
                "/a",
                "a/",
                ".",
                "..",
                "a/../b",
                "a;b",
                "a;jsessionid=1",
                "a b",
                "a+b",
                "a%2Fb",
                "100%",
                "?",
                "#",
                "a?b=c&d",
                "\\",
                "\"quoted\"",
                "'",
                "<script>",
                "ключ",
                "你好",
                "😀",
                "e\u0301",
                "a\tb",
                "a\nb",
                "\u0001",
                "\u202Egnp",
                "\uFEFF",
                "~!@$^*()_-=[]{}|:,."
            })
    void a_key_with_special_characters_is_stored_unchanged(String key) throws IOException {
        assertThat(n1.put(key, "value of " + key).statusCode()).isIn(201, 204);

        assertThat(Client.text(n2.get(key))).isEqualTo("value of " + key);
        assertThat(n3.delete(key).statusCode()).isEqualTo(204);
        assertThat(n1.get(key).statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"users/alice", "a b", "a+b", "ключ/你好/😀", "100%", "a?b", "a;b", "...", "a/.b/c.", "\"", "<>"})
    void the_path_and_the_query_name_the_same_entry(String key) throws IOException {
        var encoded = URLEncoder.encode(key, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");

        n1.send("PUT", "/v1/kv/" + encoded, "path".getBytes(StandardCharsets.UTF_8));

        assertThat(Client.text(n2.get(key))).isEqualTo("path");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/v1/kv/ | invalid-key",
                "/v1/kv/a//b | invalid-key",
                "/v1/kv/a/ | invalid-key",
                "/v1/kv/a/../b | invalid-key",
                "/v1/kv/a/./b | invalid-key",
                "/v1/kv/a;b | invalid-key",
                "/v1/kv/a%2Fb | invalid-request",
                "/v1/kv/a%5Cb | invalid-request",
                "/v1/kv/a%23b | invalid-request",
                "/v1/kv/%FF | invalid-request",
                "/v1/kv?key= | invalid-key",
                "/v1/kv?key=a&key=b | invalid-request",
                "/v1/kv/a?key=b | invalid-key",
                "/v1/kv?key=%ED%A0%80 | invalid-request",
                "/v1/kv/a?tll=5s | invalid-request",
                "/v1/kv/a?timeout=0s | invalid-request",
                "/v1/kv/a?timeout=soon | invalid-request",
                "/v1/kv/a?timeout=61s | invalid-request",
                "/v1/kv/a?timeout=-PT5S | invalid-request"
            })
    void an_invalid_target_is_refused_with_its_error_code(String target, String code) throws IOException {
        for (var method : new String[] {"GET", "PUT", "DELETE"}) {
            var response = n1.send(method, target, method.equals("PUT") ? new byte[] {1} : null);

            assertThat(response.statusCode()).as("%s %s", method, target).isEqualTo(400);
            assertThat(Client.header(response, "Content-Type")).isEqualTo("application/problem+json");
            assertThat(Client.code(response)).isEqualTo(code);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1", "/v1/nothing", "/%5C", "/%5C/", "/%5C%5C?key=a"})
    void an_unknown_path_is_not_found(String path) throws IOException {
        for (var method : new String[] {"GET", "PUT", "DELETE", "TRACE"}) {
            var response = n1.send(method, path, method.equals("PUT") ? new byte[] {1} : null);

            assertThat(response.statusCode()).as("%s %s", method, path).isEqualTo(404);
            assertThat(Client.code(response)).isEqualTo("not-found");
        }
    }

    @Test
    void a_key_longer_than_1024_bytes_is_refused() throws IOException {
        assertThat(n1.put("k".repeat(1024), "value").statusCode()).isIn(201, 204);

        var refused = n1.put("k".repeat(1025), "value");

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(Client.code(refused)).isEqualTo("invalid-key");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "If-Match | 17 | 400",
                "If-None-Match | \"17\" | 400",
                "If-Match | W/\"17\" | 412",
                "If-Unmodified-Since | Tue, 24 Nov 2026 00:26:43 GMT | 400",
                "Concord-Deadline | tomorrow | 400",
                "Concord-Deadline | 2026-01-01T00:00:00Z | 503",
                "Idempotency-Key | two words | 400",
                "Content-Type | nonsense | 400",
                "Content-Encoding | gzip | 415"
            })
    void a_bad_header_is_refused(String name, String value, int status) throws IOException {
        var response = n1.put("header", "value", name, value);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(Client.header(response, "Content-Type")).isEqualTo("application/problem+json");
        assertThat(Client.text(response)).doesNotContain("Exception", "io.concord", "\tat ");
    }

    @Test
    void a_write_without_a_key_is_refused() throws IOException {
        for (var method : new String[] {"PUT", "DELETE", "POST"}) {
            var response = n1.send(
                    method,
                    method.equals("POST") ? "/v1/kv?op=touch" : "/v1/kv",
                    method.equals("PUT") ? new byte[] {1} : null);

            assertThat(response.statusCode()).as(method).isEqualTo(400);
            assertThat(Client.code(response)).isEqualTo("invalid-key");
        }
    }

    @Test
    void an_unsupported_method_is_refused_with_a_list_of_the_supported_ones() throws IOException {
        var response = n1.send("PATCH", "/v1/kv/a", new byte[] {1});

        assertThat(response.statusCode()).isEqualTo(405);
        assertThat(Client.header(response, "Allow")).contains("GET", "PUT", "POST", "DELETE");
        assertThat(Client.code(response)).isEqualTo("method-not-allowed");
    }

    @Test
    void the_expires_header_contains_the_deadline() throws IOException {
        var before = Instant.now();
        n1.send("PUT", "/v1/kv/expiry/told?ttl=10m", new byte[] {1});

        var expiry = ExpiryIT.expires(n2.get("expiry/told"));

        // The header has whole seconds, and the cluster's time may lag a little.
        assertThat(expiry).isBetween(before.plusSeconds(600 - 2), Instant.now().plusSeconds(600 + 2));
        assertThat(Client.header(n3.send("HEAD", "/v1/kv/expiry/told", null), "Expires"))
                .isNotEmpty();
    }
}
