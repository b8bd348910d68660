package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the headers for browsers and caches that every response must have, including those of the container. */
@OnBothHosts
class SecurityHeadersIT {
    private final Client client;

    SecurityHeadersIT(Host host) {
        client = host.client("n1", TokenGroup.ADMIN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/kv/absent",
                "/v1/kv",
                "/v1/cluster/status",
                "/v1/watch",
                "/v1/watch?from-revision=999999999",
                "/v1/batch",
                "/v1/nothing",
                "/v1/kv/a%2Fb",
                "/v1/kv/%FF",
                "/"
            })
    void every_response_has_the_security_headers(String path) throws IOException {
        check(client.send("GET", path, null));
        check(new Client(client.endpoint(), null).send("GET", path, null));
    }

    /** An HTML value is data, not a page of the server. */
    @Test
    void a_value_of_type_html_cannot_run_scripts() throws IOException {
        client.put("page", "<script>alert(1)</script>", "Content-Type", "text/html");

        var answer = client.get("page");

        assertThat(Client.header(answer, "Content-Type")).startsWith("text/html");
        assertThat(Client.header(answer, "Content-Security-Policy")).contains("default-src 'none'");
    }

    static void check(HttpResponse<byte[]> answer) {
        assertThat(Client.header(answer, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(Client.header(answer, "Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(Client.header(answer, "Content-Security-Policy")).contains("default-src '");
        assertThat(Client.header(answer, "Cache-Control")).containsPattern("no-store|no-cache");
        assertThat(Client.header(answer, "Cross-Origin-Resource-Policy")).isEqualTo("same-origin");
        assertThat(answer.headers().firstValue("Server")).isEmpty();
        assertThat(answer.headers().firstValue("X-Powered-By")).isEmpty();
    }
}
