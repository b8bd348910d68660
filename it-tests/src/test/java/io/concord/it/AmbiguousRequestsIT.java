package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends requests that a proxy and the server may read differently, each followed by a second request on the same connection. The
 * server answers 400 and closes the connection, so that it never reads the rest as a request.
 */
@OnBothHosts
class AmbiguousRequestsIT extends PipelinedRequests {
    AmbiguousRequestsIT(Host host) {
        super(host);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: +1",
                "Content-Length: -1",
                "Content-Length: 0x1",
                "Content-Length: 1, 1",
                "Content-Length: 1 1",
                "Content-Length:",
                "Content-Length: 1a",
                "Content-Length: 1.0",
                "Content-Length: \u000b1",
                "Content-Length: 1\r\nContent-Length: 1",
                "Content-Length: 1\r\nContent-Length: 2",
                "Content-Length : 1",
                "Content-Length\t: 1",
                "Content-Length: 6\r\nTransfer-Encoding: chunked",
                "Transfer-Encoding: chunked\r\nContent-Length: 6",
                "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked",
                "Transfer-Encoding: xchunked",
                "Transfer-Encoding: identity",
                "Transfer-Encoding: gzip, chunked",
                "Transfer-Encoding : chunked",
                "Transfer-Encoding: \u000bchunked",
                "Transfer-Encoding:\n chunked",
                "Transfer-Encoding: \"chunked\"",
                "Transfer-Encoding: chunked;q=1",
                "Transfer-Encoding:",
                "Content-Length: 1\nX-A: b",
                "Content-Length: 1\r\nX-A: b\rX-B: c",
                "Content-Length: 1\r\nX-A: b\u0000",
                "Content-Length: 1\r\nX-A : b",
                "Content-Length: 1\r\nX-A",
                "Content-Length: 1\r\n: b",
                "Content-Length: 1\r\nX A: b",
                "Content-Length: 1\r\nHost: localhost",
                "Content-Length: 1\r\nHost: other"
            })
    void ambiguous_headers_are_refused(String headers) throws IOException {
        refused("PUT /v1/kv/ambiguous HTTP/1.1\r\nHost: localhost\r\n" + authorization() + headers + "\r\n\r\na");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "Get", "pUT", "delete", "G\u0001T"})
    void a_method_that_is_not_in_capitals_is_refused(String method) throws IOException {
        refused(method + " /v1/kv/ambiguous HTTP/1.1\r\nHost: localhost\r\n" + authorization() + "\r\n");
        refused(method + " /v1/watch HTTP/1.1\r\nHost: localhost\r\n" + authorization() + "\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET http://other/v1/kv/a HTTP/1.1",
                "GET localhost:80 HTTP/1.1",
                "GET v1/kv/a HTTP/1.1",
                "GET  /v1/kv/a HTTP/1.1",
                "GET /v1/kv/a HTTP/1.1 ",
                "GET /v1/kv/a HTTP/01.1"
            })
    void a_request_line_of_another_form_is_refused(String line) throws IOException {
        refused(line + "\r\nHost: localhost\r\n" + authorization() + "\r\n");
    }

    @Test
    void lines_without_a_carriage_return_are_refused() throws IOException {
        refused(("GET /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n" + authorization() + "\r\n").replace("\r\n", "\n"));
    }

    /**
     * The container reads the first size as 1, and only the container knows where a body ends. So nothing after the body may be
     * read as a request.
     */
    @ParameterizedTest
    @ValueSource(strings = {"100000001", "1;a=b", "1 ", "1", "01", "+1", "-1", "0x1", "zz", "fffffffffffffffff1", ""})
    void the_connection_is_closed_after_a_chunked_body_with_any_chunk_size(String size) throws IOException {
        var answer = answers("PUT /v1/kv/ambiguous HTTP/1.1\r\nHost: localhost\r\n" + authorization()
                + "Transfer-Encoding: chunked\r\n\r\n" + size + "\r\na\r\n0\r\n\r\n");

        assertThat(STATUS.matcher(answer).results().count()).as(answer).isOne();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET http://localhost/v1/kv/nothing",
                "GET /v1/kv/a[1]{2}|^",
                "GET /v1/kv?key=a[1]{2}|^\\",
                "GET /v1/requests/a[1]{2}|^",
                "GET /v1/namespaces/a[1]{2}|^",
                "POST /v1/nothing",
                "DELETE /v1/kv/nothing"
            })
    void the_connection_stays_open_after_a_request_for_a_missing_entry(String line) throws IOException {
        var answer = answers(line + " HTTP/1.1\r\nHost: localhost\r\n" + authorization()
                + "Content-Length: 18\r\n\r\nGET / HTTP/1.1\r\n\r\n");

        // The second answer follows the body of the first without a separator.
        assertThat(answer.split("HTTP/1\\.1 ", -1))
                .as("the first answer, the second, and nothing before them")
                .hasSize(3)
                .allMatch(each -> each.isEmpty() || each.startsWith("404") || each.startsWith("204"));
    }

    @Test
    void the_connection_stays_open_after_a_condition_that_does_not_hold() throws IOException {
        var answer = answers("PUT /v1/kv/nothing HTTP/1.1\r\nHost: localhost\r\n" + authorization()
                + "If-Match: \"17\"\r\nContent-Length: 1\r\n\r\na");

        assertThat(answer.split("HTTP/1\\.1 ", -1)).hasSize(3).satisfies(each -> {
            assertThat(each[1]).startsWith("412");
            assertThat(each[2]).startsWith("404");
        });
    }

    @Test
    void an_unambiguous_request_and_the_next_one_are_answered() throws IOException {
        var answer = answers("PUT /v1/kv/ambiguous HTTP/1.1\r\nHost: localhost\r\n" + authorization()
                + "Content-Length: 1\r\n\r\na");

        assertThat(STATUS.matcher(answer).results().map(status -> status.group()))
                .as(answer)
                .hasSize(2)
                .last()
                .isEqualTo("HTTP/1.1 404");
    }
}
