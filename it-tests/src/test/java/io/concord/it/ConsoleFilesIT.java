package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a node serves the files of the console. No request has a token. */
@OnBothHosts
class ConsoleFilesIT {
    private static final Pattern SCRIPT = Pattern.compile("src=\"\\./(assets/[^\"]+\\.js)\"");

    private final Client browser;

    ConsoleFilesIT(Host host) {
        browser = new Client(host.endpoint("n1"), null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/console"})
    void the_root_and_the_path_without_a_slash_redirect_to_a_relative_address(String path) throws IOException {
        var answer = get(path);

        assertThat(answer.statusCode()).isEqualTo(302);
        assertThat(Client.header(answer, "Location")).isEqualTo("console/");
    }

    @Test
    void the_page_is_never_stored_and_may_reach_only_its_own_origin() throws IOException {
        var page = get("/console/?code=abc&state=xyz&iss=https%3A%2F%2Flogin.example.com");

        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(Client.header(page, "Content-Type")).startsWith("text/html");
        assertThat(page.headers().allValues("Content-Security-Policy"))
                .singleElement()
                .asString()
                .contains("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'")
                .endsWith("connect-src 'self'")
                .doesNotContain("unsafe");
        SecurityHeadersIT.check(page);
        assertThat(Client.text(get("/console/settings.json"))).isEqualTo("{}");
    }

    @Test
    void the_script_of_the_page_is_immutable_and_compressed_on_request() throws IOException {
        var path = "/console/"
                + SCRIPT.matcher(Client.text(get("/console/")))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);

        var plain = get(path, "Accept-Encoding", "br, gzip;q=0.0");
        var packed = get(path, "Accept-Encoding", "br, gzip");
        var head = browser.send("HEAD", path, null);

        assertThat(Client.header(plain, "Content-Type")).startsWith("text/javascript");
        assertThat(plain.headers().allValues("Cache-Control")).containsExactly("public, max-age=31536000, immutable");
        assertThat(Client.header(packed, "Content-Encoding")).isEqualTo("gzip");
        assertThat(Client.header(packed, "Vary")).isEqualTo("Accept-Encoding");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.body()))).hasBinaryContent(plain.body());
        assertThat(Client.header(head, "Content-Length")).isEqualTo(Integer.toString(plain.body().length));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "missing.js",
                "assets",
                "assets/",
                "index.html.gz",
                "assets/../index.html",
                "../console/index.html",
                "../server/build.properties",
                "%2e%2e/server/Node.class",
                "assets%2F..%2Findex.html",
                "index.html;a",
                "%00.js"
            })
    void other_names_are_refused(String name) throws IOException {
        var answer = get("/console/" + name);

        assertThat(answer.statusCode()).isBetween(400, 404);
        SecurityHeadersIT.check(answer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE", "TRACE"})
    void the_files_are_read_only(String method) throws IOException {
        var answer = browser.send(method, "/console/", null);

        assertThat(Client.code(answer)).isEqualTo("method-not-allowed");
        assertThat(Client.header(answer, "Allow")).isEqualTo("GET, HEAD");
    }

    private HttpResponse<byte[]> get(String target, String... headers) throws IOException {
        return browser.send("GET", target, null, headers);
    }
}
