package io.concord.transport.token;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.client.TransportFailure;
import io.concord.settings.ClientKey;
import io.concord.settings.TlsSettings;
import io.concord.settings.TokenOrigin;
import io.concord.transport.http.BoundedBody;
import io.concord.transport.http.HttpClientExecutor;
import io.concord.transport.http.HttpClients;
import io.concord.transport.http.Tls;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Asks an identity provider for a token, by client credentials (RFC 6749 §4.4). Each request has a new connection, because
 * firewalls drop one that is idle for as long as a token is valid. For one thread at a time.
 */
final class TokenEndpoint {
    private static final int OK = 200;
    private static final Set<Integer> REFUSALS = Set.of(400, 401, 403);
    private static final int SHOWN_CHARACTERS_MAX = 400;

    private final TokenOrigin.ClientCredentials credentials;
    private final Optional<SSLContext> tls;
    private final Executor executor;
    private final Duration timeout;

    /** Providers differ in the method that they allow, and some do not decode HTTP Basic as RFC 6749 §2.3.1 requires. */
    private List<Authentication> methods = List.of(Authentication.BASIC, Authentication.FORM);

    private enum Authentication {
        BASIC,
        FORM
    }

    TokenEndpoint(
            TokenOrigin.ClientCredentials credentials, TlsSettings ofCluster, Executor executor, Duration timeout) {
        this.credentials = credentials;
        this.tls = Tls.context(new TlsSettings(credentials.truststore(), Optional.empty()))
                .or(() -> ofCluster.truststore().map(Tls::alsoTrusting));
        this.executor = executor;
        this.timeout = timeout;
    }

    /** Names the provider in messages. Omits the query, which may contain a key. */
    String name() {
        var uri = credentials.tokenUri();
        return "the identity provider at " + uri.getScheme() + "://" + uri.getRawAuthority() + uri.getRawPath();
    }

    /**
     * Waits for a new token.
     *
     * @throws NoTokenException if the provider gives none
     */
    IssuedToken fetch() {
        var secret = secret();
        var refusals = new LinkedHashSet<String>();
        for (var method : methods) {
            var response = send(request(method, secret));
            var answer = IssuedToken.members(response.body());
            var issued = IssuedToken.of(answer);
            if (response.statusCode() == OK && issued.isPresent()) {
                methods = Stream.concat(Stream.of(method), methods.stream())
                        .distinct()
                        .toList();
                return issued.get();
            }
            var reason = "status " + response.statusCode() + error(answer, secret);
            if (!REFUSALS.contains(response.statusCode())) {
                throw new NoTokenException(
                        name() + " (" + ClientKey.OAUTH_TOKEN_URI.key() + ") answered without an access token: "
                                + reason,
                        false,
                        pause(response));
            }
            refusals.add(reason);
        }
        throw new NoTokenException(
                name() + " refused the client '" + credentials.clientId() + "': " + String.join(", then ", refusals)
                        + "; check " + ClientKey.OAUTH_CLIENT_ID.key() + ", client-secret, scope and audience",
                true,
                Duration.ZERO);
    }

    private String secret() {
        var file = "the file of " + ClientKey.OAUTH_CLIENT_SECRET_FILE.key();
        try {
            var secret = credentials.secret().read();
            if (secret.isEmpty()) {
                throw new NoTokenException(file + " is empty");
            }
            return secret;
        } catch (IOException e) {
            throw new NoTokenException(file + " cannot be read: " + e);
        }
    }

    private HttpRequest request(Authentication method, String secret) {
        var request = HttpRequest.newBuilder(credentials.tokenUri())
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Accept", "application/json");
        var form = new StringJoiner("&").add("grant_type=client_credentials");
        credentials.parameters().forEach((name, value) -> form.add(name + "=" + encoded(value)));
        if (method == Authentication.BASIC) {
            request.header("Authorization", "Basic " + basic(secret));
        } else {
            form.add("client_id=" + encoded(credentials.clientId())).add("client_secret=" + encoded(secret));
        }
        return request.POST(HttpRequest.BodyPublishers.ofString(form.toString()))
                .build();
    }

    private HttpResponse<byte[]> send(HttpRequest request) {
        var end = new HttpClientExecutor(executor);
        var http = HttpClients.builder(timeout.dividedBy(2), tls).executor(end).build();
        try {
            return http.sendAsync(request, BoundedBody.handler(BoundedBody.PROBLEM_BYTES_MAX))
                    .get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            var kind = TransportFailure.of(e);
            var setting = kind == TransportFailure.CERTIFICATE_UNTRUSTED
                    ? ClientKey.OAUTH_TRUSTSTORE
                    : ClientKey.OAUTH_TOKEN_URI;
            throw new NoTokenException(name() + " gave no token: " + kind.text(e) + " (" + setting.key() + ")");
        } catch (TimeoutException e) {
            throw new NoTokenException(name() + " did not answer within " + timeout.toMillis() + " ms");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoTokenException("the connection is closed");
        } finally {
            end.of(http);
        }
    }

    /** Returns the provider's own words (RFC 6749 §5.2), without the secret, which they may repeat. */
    private String error(Map<String, String> answer, String secret) {
        var text = Stream.of("error", "error_description")
                .filter(answer::containsKey)
                .map(name -> ": " + answer.get(name))
                .collect(Collectors.joining());
        for (var hidden : List.of(basic(secret), encoded(secret), secret)) {
            text = text.replace(hidden, "…");
        }
        return Escaped.text(text.substring(0, Math.min(text.length(), SHOWN_CHARACTERS_MAX)));
    }

    private static Duration pause(HttpResponse<?> response) {
        var seconds = response.headers().firstValue("Retry-After").orElse("");
        return seconds.matches("\\d{1,8}") ? Duration.ofSeconds(Long.parseLong(seconds)) : Duration.ZERO;
    }

    private String basic(String secret) {
        return Base64.getEncoder()
                .encodeToString(
                        (encoded(credentials.clientId()) + ":" + encoded(secret)).getBytes(StandardCharsets.US_ASCII));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
