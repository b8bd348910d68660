package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server speaks HTTP/1.0 and HTTP/1.1. It refuses other versions, and does not answer in them. */
@OnBothHosts
class HttpVersionsIT extends PipelinedRequests {
    /** Open Liberty refuses before Concord sees the request. The embedded server answers with a problem document. */
    private final int refusal;

    HttpVersionsIT(Host host) {
        super(host);
        this.refusal = host instanceof EmbeddedHost ? 400 : 505;
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0", "0.9", "1.2", "2.0", "7.1", "2000000000.0", "1.2000000000"})
    void another_version_is_refused_and_the_server_goes_on(String version) throws IOException {
        var answer = answers("GET /v1/kv/nothing HTTP/" + version + "\r\nHost: localhost\r\n\r\n");

        assertThat(answer).startsWith("HTTP/1.1 " + refusal);
        assertThat(STATUS.matcher(answer).results().count()).as(answer).isOne();
        assertThat(answers("")).startsWith("HTTP/1.1 404");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1"})
    void a_known_version_is_answered(String version) throws IOException {
        var answer =
                answers("GET /v1/kv/nothing HTTP/" + version + "\r\nHost: localhost\r\n" + authorization() + "\r\n");

        assertThat(answer).containsPattern("\\AHTTP/1\\.[01] 404");
    }
}
