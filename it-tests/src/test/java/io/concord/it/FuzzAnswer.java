package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.watch.WatchFrameWriter;
import jakarta.json.Json;
import java.io.StringReader;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An HTTP response, with the checks that every response must pass, even one to a malformed request.
 *
 * @param head status line and headers
 * @param body one character for each byte
 */
record FuzzAnswer(String head, String body) {
    /** The server errors that are allowed. 505 comes from the container, for a request without a version of HTTP. */
    private static final Set<Integer> SERVER_ERRORS = Set.of(501, 503, 504, 505, 507);

    private static final Set<String> CODES =
            Arrays.stream(ErrorCode.values()).map(ErrorCode::code).collect(Collectors.toSet());
    private static final Pattern INTERNALS = Pattern.compile(
            "\\b(?:io\\.concord|io\\.openliberty|io\\.smallrye|com\\.ibm|org\\.jboss|org\\.jgroups|jakarta\\.|javax?\\.\\w)"
                    + "|Exception\\b|\\tat |Caused by|SRVE\\d");

    /** Error pages of Open Liberty: for a path while it knows no application, and for TRACE where the servlet ignores it. */
    private static final Pattern OF_THE_CONTAINER = Pattern.compile(
            "<H1>CWWWC0005I: [^<]*</H1><BR>|\\{\"error_message\" : \"CWWWC0005I: [^<]*\"}"
                    + "|Error 403: Illegal request. Default implementation of TRACE not allowed.\\s*",
            Pattern.DOTALL);

    int status() {
        return Integer.parseInt(head.split(" ", 3)[1].strip());
    }

    String header(String name) {
        return head.lines()
                .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(name.toLowerCase(Locale.ROOT) + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    boolean hasBody() {
        return status() != 204 && status() != 304;
    }

    boolean closes() {
        return header("Connection").equalsIgnoreCase("close") || isStream();
    }

    /** Returns whether the response is a watch. Its body does not end, so only the head is read. */
    boolean isStream() {
        var type = header("Content-Type");
        return type.startsWith("text/event-stream") || type.startsWith(WatchFrameWriter.MEDIA_TYPE);
    }

    /** Fails if the response reveals internals, has a server error that is not allowed, or is an error in an unknown format. */
    void check() {
        assertThat(head).startsWith("HTTP/1.");
        assertThat(status() < 500 || SERVER_ERRORS.contains(status()))
                .as("status %d", status())
                .isTrue();
        assertThat(head).doesNotContainPattern(INTERNALS);
        if (status() < 400) {
            return;
        }
        assertThat(body).doesNotContainPattern(INTERNALS);
        // OFREP wants its problems as plain JSON.
        if (header("Content-Type").equals("application/problem+json") || body.contains("\"errorCode\":")) {
            checkProblem();
        } else {
            assertThat(body)
                    .matches(
                            text -> text.isEmpty()
                                    || OF_THE_CONTAINER.matcher(text).matches(),
                            "a known form");
        }
    }

    /**
     * Fails if a response of the container has a server error that is not allowed, or is an error that reveals internals. Its
     * text is free otherwise.
     */
    void checkOfTheContainer() {
        assertThat(status() < 500 || SERVER_ERRORS.contains(status()))
                .as("status %d", status())
                .isTrue();
        assertThat(head).doesNotContainPattern(INTERNALS);
        if (status() >= 400) {
            assertThat(body).doesNotContainPattern(INTERNALS);
        }
    }

    private void checkProblem() {
        if (!body.isEmpty()) {
            try (var reader = Json.createReader(new StringReader(body))) {
                var problem = reader.readObject();
                assertThat(problem.getInt("status")).isEqualTo(status());
                assertThat(CODES).contains(problem.getString("code"));
            }
        }
    }
}
