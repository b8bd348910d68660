package io.concord.server.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import io.concord.server.config.ProviderKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProviderKeysTest {
    private final JWK key =
            new ECKeyGenerator(Curve.P_256).keyID("first").generate().toPublicJWK();
    private final HttpServer provider =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger reads = new AtomicInteger();
    private final List<ProviderKeys> owners = new ArrayList<>();
    private final Path data;
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private volatile String answer = new JWKSet(key).toString();
    private volatile int status = 200;
    private volatile boolean proxied;

    ProviderKeysTest(@TempDir Path data) throws IOException, JOSEException {
        this.data = data;
        provider.createContext("/", exchange -> {
            try (exchange) {
                reads.incrementAndGet();
                proxied = exchange.getRequestURI().isAbsolute();
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            }
        });
        provider.start();
    }

    @AfterEach
    void close() {
        owners.forEach(ProviderKeys::close);
        provider.stop(0);
    }

    @Test
    void the_last_keys_stay_for_seven_days_also_across_a_restart() {
        var keys = started("/keys");
        status = 503;

        now = now.plus(Duration.ofDays(7).minusSeconds(1));
        refresh(keys);
        var restarted = started("/keys");
        assertThat(keys.current()).containsExactly(key).isEqualTo(restarted.current());

        now = now.plusSeconds(1);
        assertThat(keys.current()).isEqualTo(restarted.current()).isEmpty();
    }

    @Test
    void a_copy_that_is_from_another_location_or_damaged_gives_no_key() throws IOException {
        started("/keys");
        status = 503;

        assertThat(started("/other").current()).isEmpty();
        Files.writeString(data.resolve("provider-keys.json"), "{");
        assertThat(started("/keys").current()).isEmpty();
    }

    @Test
    void only_a_key_set_removes_a_key() {
        var keys = started("/keys");

        for (var text : List.of(
                "",
                "<html>",
                "{}",
                "{'keys':null}",
                "{'keys':[7]}",
                "{'keys':[{'kty':'RSA'}]}",
                "{'keys':[]}" + " ".repeat(1 << 20),
                "{'keys':[]}")) {
            assertThat(keys.current()).containsExactly(key);
            answer = text.replace('\'', '"');
            now = now.plusSeconds(5);
            refresh(keys);
        }

        assertThat(keys.current()).isEmpty();
    }

    @Test
    void a_broken_key_does_not_hide_the_others() {
        answer = answer.replace("[", "[{\"kty\":\"RSA\"},");

        assertThat(started("/keys").current()).containsExactly(key);
    }

    @Test
    void tokens_cause_one_read_in_five_seconds() {
        var keys = started("/keys");
        int before = reads.get();

        for (int second = 0; second < 20; second++) {
            now = now.plusSeconds(1);
            refresh(keys);
        }

        assertThat(reads).hasValue(before + 4);
    }

    @Test
    void the_proxy_settings_of_the_jvm_apply() {
        var before = (Properties) System.getProperties().clone();
        try {
            System.setProperty("http.proxyHost", "localhost");
            System.setProperty(
                    "http.proxyPort", Integer.toString(provider.getAddress().getPort()));
            System.setProperty("http.nonProxyHosts", "");

            assertThat(started("/keys").current()).containsExactly(key);
            assertThat(proxied).isTrue();
        } finally {
            System.setProperties(before);
        }
    }

    private ProviderKeys started(String path) {
        var keys = new ProviderKeys(
                new ProviderKey("http://localhost:" + provider.getAddress().getPort() + path, true), data, () -> now);
        owners.add(keys);
        keys.start(Duration.ofDays(1));
        refresh(keys);
        return keys;
    }

    private static void refresh(ProviderKeys keys) {
        await().pollDelay(Duration.ZERO).until(keys::refresh);
    }
}
