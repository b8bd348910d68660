package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.client.Concord;
import io.concord.client.RefusedException;
import io.concord.client.UnavailableException;
import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.NearCacheStatistics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests clients that get short tokens from a token endpoint. */
@OnBothHosts
@Tag("wide")
class ClientCredentialsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final HttpServer provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final AtomicInteger issued = new AtomicInteger();
    private final Map<String, String> settings = new HashMap<>();
    private volatile int status = 200;

    ClientCredentialsIT(Host host) throws IOException {
        provider.createContext("/token", exchange -> {
            var body = "{\"error\":\"invalid_client\"}";
            int answered = status;
            if (answered == 200) {
                var token = host.token("shop", TokenGroup.ADMIN, Duration.ofSeconds(4));
                issued.incrementAndGet();
                body = "{\"access_token\":\"" + token + "\",\"expires_in\":4}";
            }
            exchange.sendResponseHeaders(answered, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        provider.start();
        settings.put("concord.client.endpoints", host.endpoint("n1").toString());
        settings.put("concord.client.timeout-millis", "20000");
        settings.put(
                "concord.client.oauth.token-uri",
                "http://127.0.0.1:" + provider.getAddress().getPort() + "/token");
        settings.put("concord.client.oauth.client-id", "shop");
        settings.put("concord.client.oauth.client-secret", "s3cret");
    }

    @AfterEach
    void stop() {
        provider.stop(0);
    }

    @Test
    void watches_locks_and_loans_outlast_the_first_tokens() {
        var properties = new Properties();
        properties.putAll(settings);
        properties.put("concord.client.near-cache", "coherent");
        try (var concord = connect();
                var caching = new ConcordCachingProvider()) {
            var manager = caching.getCacheManager(null, null, properties);
            var cache = manager.createCache("renewed", new MutableConfiguration<String, String>());
            cache.put("tea", "green");
            var written = new ArrayList<Long>();
            var seen = new CopyOnWriteArrayList<Long>();
            concord.watch("renewed/", change -> seen.add(change.revision()));
            var lock = concord.locks().acquire("renewed", TIMEOUT);
            var next = concord.locks().acquireAsync("renewed", TIMEOUT);
            int before = issued.get();

            await().atMost(TIMEOUT).until(() -> {
                written.add(lock.guard(concord.entries()).put("renewed/tea", cache.get("tea")));
                return issued.get() >= before + 8;
            });

            await().untilAsserted(() -> assertThat(seen).isEqualTo(written));
            long hits = cache.unwrap(NearCacheStatistics.class).localHits();
            await().until(() -> cache.get("tea") != null
                    && cache.unwrap(NearCacheStatistics.class).localHits() > hits);
            concord.namespace("renewed").delete("s:tea");
            assertThat(cache.get("tea")).isNull();
            assertThat(next).isNotDone();
            assertThat(lock.isHeld()).isTrue();
            lock.close();
            next.join().close();
            manager.destroyCache("renewed");
        }
    }

    @Test
    void operations_are_refused_until_the_provider_accepts_the_secret() {
        status = 401;
        try (var concord = connect()) {
            assertThatThrownBy(() -> concord.entries().put("secret", "a"))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContainingAll("unauthorized", "invalid_client", "client-secret");
            assertThatThrownBy(() -> concord.locks().acquire("secret", TIMEOUT))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("invalid_client");

            status = 200;

            await().atMost(TIMEOUT)
                    .ignoreException(RefusedException.class)
                    .until(() -> concord.entries().put("secret", "a") > 0);
        }
    }

    @Test
    void without_a_token_an_outage_of_the_provider_is_named() {
        status = 503;
        settings.put("concord.client.timeout-millis", "1000");
        try (var concord = connect()) {
            assertThatThrownBy(() -> concord.entries().put("outage", "a"))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("the identity provider at");
        }
    }

    private Concord connect() {
        var builder = Concord.builder();
        settings.forEach(builder::setting);
        return builder.connect();
    }
}
