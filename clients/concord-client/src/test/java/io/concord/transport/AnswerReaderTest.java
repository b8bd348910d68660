package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerReaderTest {
    /** An answer that is no batch. */
    private record Problem(int statusCode, String text) implements HttpResponse<byte[]> {
        @Override
        public byte[] body() {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public HttpHeaders headers() {
            return HttpHeaders.of(Map.of("Location", List.of("https://kv.example/")), (name, value) -> true);
        }

        @Override
        public HttpRequest request() {
            return HttpRequest.newBuilder(uri()).build();
        }

        @Override
        public Optional<HttpResponse<byte[]>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return Optional.empty();
        }

        @Override
        public URI uri() {
            return URI.create("http://127.0.0.1/");
        }

        @Override
        public HttpClient.Version version() {
            return HttpClient.Version.HTTP_1_1;
        }
    }

    /** The core tests what the answers mean. */
    @ParameterizedTest
    @CsvSource({
        "301, invalid-request, redirects to https://kv.example/",
        "401, unauthorized, requires its own credentials",
        "403, forbidden, refused the request",
        "413, too-large, does not accept a body of this size"
    })
    void a_refusal_by_a_proxy_has_the_closest_code_and_another_endpoint_may_serve(
            int status, String code, String words) {
        var answer = AnswerReader.read(new Problem(status, "<html>"));

        assertThat(answer).isInstanceOfSatisfying(Answer.Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(code);
            assertThat(refused.detail()).contains("status " + status + ", not from Concord", words);
            assertThat(refused.isLocal()).isTrue();
        });
    }

    @Test
    void a_refused_token_has_one_code_whatever_the_reason() {
        var revoked = AnswerReader.read(new Problem(401, "{\"code\":\"token-revoked\",\"detail\":\"it is revoked\"}"));

        assertThat(revoked).isEqualTo(new Answer.Refused("unauthorized", "it is revoked", true));
    }
}
