package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.grid.jcache.Bucket4jJCache;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the rate limit of {@code docs/shared/counters.md}, which two clients share. */
@OnEmbeddedHost
class RateLimitIT {
    private static final int THREADS = 8;
    private static final int REQUESTS = 200;

    private final CacheManager one;
    private final CacheManager other;

    RateLimitIT(Host host) {
        one = manager(host, "127.0.0.1");
        other = manager(host, "localhost");
    }

    /** @param name of this machine; the provider has one manager for each URI */
    private static CacheManager manager(Host host, String name) {
        var properties = new Properties();
        properties.setProperty("concord.client.token", host.token(TokenGroup.WRITER));
        properties.setProperty("concord.client.timeout-millis", "30000");
        var uri = URI.create(
                "concord+http://" + name + ":" + host.endpoints().get(0).getPort() + "/");
        return Caching.getCachingProvider().getCacheManager(uri, null, properties);
    }

    @AfterEach
    void close() {
        one.destroyCache("rate-limits");
        one.close();
        other.close();
    }

    private static Bucket requestsOfAlice(CacheManager manager) {
        Cache<String, byte[]> buckets = manager.createCache(
                "rate-limits", new MutableConfiguration<String, byte[]>().setTypes(String.class, byte[].class));
        var limits = Bucket4jJCache.entryProcessorBasedBuilder(buckets).build();
        var hourly = BucketConfiguration.builder()
                .addLimit(limit -> limit.capacity(100).refillIntervally(100, Duration.ofHours(1)))
                .build();
        return limits.getProxy("alice", () -> hourly);
    }

    @Test
    void all_clients_together_can_send_as_many_requests_as_the_limit_allows() throws Exception {
        var clients = List.of(requestsOfAlice(one), requestsOfAlice(other));
        var threads = Executors.newFixedThreadPool(THREADS);
        try {
            var requests = IntStream.range(0, REQUESTS)
                    .<Callable<Boolean>>mapToObj(
                            i -> () -> clients.get(i % clients.size()).tryConsume(1))
                    .toList();
            int allowed = 0;
            for (var request : threads.invokeAll(requests)) {
                allowed += request.get() ? 1 : 0;
            }

            assertThat(allowed).isEqualTo(100);
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void the_manual_shows_this_limit() throws IOException {
        var source = Files.readString(Runbook.file("it-tests/src/test/java/io/concord/it/RateLimitIT.java"));
        var limit = source.substring(source.indexOf("Cache<String, byte[]> buckets"), source.indexOf("return limits."));

        assertThat(Examples.of("docs/shared/counters.md", "java"))
                .anyMatch(example -> withoutSpaces(example).startsWith(withoutSpaces(limit)));
    }

    /** The manual breaks lines at other places. */
    private static String withoutSpaces(String code) {
        return code.replaceAll("\\s", "");
    }
}
