package io.concord.spring.session.web;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.web.util.UriComponentsBuilder;

/** A provider of OpenID Connect that logs in {@code carol} without asking. */
final class IdentityProvider implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final RSAKey key = new RSAKeyGenerator(2048).generate();
    private volatile String tokens = "";

    IdentityProvider() throws IOException, JOSEException {
        serve("/.well-known/openid-configuration", () -> """
                {"issuer":"@","authorization_endpoint":"@/authorize","token_endpoint":"@/token","jwks_uri":"@/keys",
                 "subject_types_supported":["public"],"response_types_supported":["code"],
                 "id_token_signing_alg_values_supported":["RS256"],
                 "mtls_endpoint_aliases":{"token_endpoint":"@/token"},"extensions":{"levels":[1,2]}}
                """.replace("@", issuer()));
        serve("/keys", () -> new JWKSet(key).toString());
        serve("/token", () -> tokens);
        server.start();
    }

    private void serve(String path, Supplier<String> json) {
        server.createContext(path, exchange -> {
            try (exchange) {
                var body = json.get().getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the path at the application to which the user comes back. */
    String logIn(URI request) throws JOSEException {
        var claims = new JWTClaimsSet.Builder()
                .issuer(issuer())
                .subject("carol")
                .audience("shop")
                .issueTime(new Date())
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .claim("nonce", parameter(request, "nonce"))
                .claim("realm_access", Map.of("roles", List.of("buyer")));
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.RS256), claims.build());
        token.sign(new RSASSASigner(key));
        return answer(request, """
                {"access_token":"a","refresh_token":"r","token_type":"Bearer","id_token":"%s"}
                """.formatted(token.serialize()));
    }

    /** Like {@link #logIn}, but the application gets this answer when it asks for the tokens. */
    String answer(URI request, String json) {
        tokens = json;
        return "/login/oauth2/code/idp?code=1&state=" + parameter(request, "state");
    }

    private static String parameter(URI uri, String name) {
        var value = UriComponentsBuilder.fromUri(uri).build().getQueryParams().getFirst(name);
        return URLDecoder.decode(Objects.requireNonNull(value), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
