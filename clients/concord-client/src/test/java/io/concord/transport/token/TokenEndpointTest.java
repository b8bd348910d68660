package io.concord.transport.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.concord.settings.ClientSettings;
import io.concord.settings.TokenOrigin;
import io.concord.transport.http.TestCertificates;
import io.concord.transport.runtime.ClientThreads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenEndpointTest {
    private static final String SECRET = "s3+:% ü";
    private static final String ENCODED = "s3%2B%3A%25+%C3%BC";
    private static final String TOKEN = "200 {'access_token':'abc'}";

    private final Properties settings = new Properties();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final ClientThreads threads = new ClientThreads();
    private final List<HttpServer> servers = new ArrayList<>();
    private Duration timeout = Duration.ofSeconds(20);

    /** Returns status and body for a request; an empty text for silence. */
    private volatile UnaryOperator<String> answers = request -> TOKEN;

    @BeforeEach
    void start() throws IOException {
        serve(HttpServer.create(), "http");
        set("oauth.client-id", "my:shop");
        set("oauth.client-secret", SECRET);
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
        threads.close();
    }

    @Test
    void credentials_and_parameters_are_form_encoded() {
        set("oauth.scope", "read, write");
        set("oauth.audience", "api://concord");

        assertThat(endpoint().fetch().token()).isEqualTo("abc");
        assertThat(requests)
                .containsExactly("my%3Ashop:" + ENCODED
                        + " grant_type=client_credentials&audience=api%3A%2F%2Fconcord&scope=read+write");
    }

    @Test
    void a_provider_that_refuses_basic_gets_the_secret_in_the_form_from_then_on() {
        answers = request -> request.endsWith("&client_id=my%3Ashop&client_secret=" + ENCODED) ? TOKEN : "401 {}";
        var endpoint = endpoint();

        endpoint.fetch();
        endpoint.fetch();

        assertThat(requests).hasSize(3);
    }

    @Test
    void the_secret_file_is_read_for_each_token(@TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("secret"), "\n");
        set("oauth.client-secret", "");
        set("oauth.client-secret-file", file);
        var endpoint = endpoint();
        assertThatThrownBy(endpoint::fetch).hasMessageContaining("is empty");

        Files.writeString(file, "new\r\n");
        endpoint.fetch();

        assertThat(requests.get(0)).contains(":new grant_type");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'abc','expires_in':60|60",
                "'abc','expires_in':'60'|60",
                "'abc','expires_in':59.9|59",
                "'abc','expires_in':null|300",
                "'abc','expires_in':0|300",
                "'abc','expires_in':99999999999999|86400",
                "'e30.eyJpYXQiOjEwLCJleHAiOjUwfQ.x'|40",
                "'a.!.c'|300"
            })
    void the_lifetime_comes_from_the_answer_or_from_the_token(String rest, long seconds) {
        answers = request -> "200 {'access_token':" + rest + "}";

        assertThat(endpoint().fetch().lifetime()).hasSeconds(seconds);
    }

    @Test
    void a_refusal_has_the_reason_but_not_the_secret() {
        answers = request -> "401 {'error':'invalid_client','error_description':'" + SECRET + request + "'}";

        assertThatThrownBy(endpoint()::fetch)
                .hasMessageContainingAll("refused the client 'my:shop'", "invalid_client")
                .hasMessageNotContaining("s3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"200 <html>", "200 {'access_token':null}", "200 {'a':'\\u1'}", "307 moved", "429 {}", "503 away"
            })
    void other_answers_count_as_an_outage(String answer) {
        answers = request -> answer;

        assertThatThrownBy(endpoint()::fetch)
                .hasMessageContaining("without an access token: status " + answer.substring(0, 3))
                .isInstanceOfSatisfying(
                        NoTokenException.class,
                        failure -> assertThat(failure.pause()).hasSeconds(7));
        assertThat(requests).hasSize(1);
    }

    @Test
    void a_silent_provider_is_given_up() {
        answers = request -> "";
        timeout = Duration.ofMillis(300);

        assertThatThrownBy(endpoint()::fetch).isInstanceOf(NoTokenException.class);
    }

    @Test
    void the_provider_is_trusted_by_its_own_truststore_or_that_of_the_cluster(@TempDir Path directory)
            throws Exception {
        var certificates = TestCertificates.make(directory, "ip:127.0.0.1");
        var server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(certificates.serverContext()));
        serve(server, "https");
        assertThatThrownBy(endpoint()::fetch).hasMessageContainingAll("not trusted", "oauth.truststore");

        for (var key : List.of("tls.truststore", "oauth.truststore")) {
            set(key, certificates.pem());
            assertThat(endpoint().fetch().token()).isEqualTo("abc");
            set(key, "");
        }
    }

    private void serve(HttpServer server, String scheme) throws IOException {
        servers.add(server);
        server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            var basic = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), "")
                    .replace("Basic ", "");
            var request = new String(Base64.getDecoder().decode(basic), StandardCharsets.UTF_8) + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add(request);
            var answer = answers.apply(request).replace('\'', '"');
            if (!answer.isEmpty()) {
                exchange.getResponseHeaders().add("Location", "/other");
                exchange.getResponseHeaders().add("Retry-After", "7");
                exchange.sendResponseHeaders(Integer.parseInt(answer.substring(0, 3)), 0);
                exchange.getResponseBody().write(answer.substring(4).getBytes(StandardCharsets.UTF_8));
                exchange.close();
            }
        });
        server.start();
        set("oauth.token-uri", scheme + "://127.0.0.1:" + server.getAddress().getPort() + "/token");
    }

    private void set(String name, Object value) {
        settings.put("concord.client." + name, value.toString());
    }

    private TokenEndpoint endpoint() {
        var read = ClientSettings.read(
                ClientSettings.DEFAULT_URI, settings, getClass().getClassLoader());
        return new TokenEndpoint(
                (TokenOrigin.ClientCredentials) read.token(), read.tls(), threads.callbacks(), timeout);
    }
}
