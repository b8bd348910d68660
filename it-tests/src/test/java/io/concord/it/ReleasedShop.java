package io.concord.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.jcache.api.Values;
import io.concord.spring.CacheSettings;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.TableChanges;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import javax.cache.CacheManager;
import org.springframework.cache.Cache;

/** An instance of the application that has the caches of format level 5 in {@link ReleasedData}. A rule grants it only its prefix. */
final class ReleasedShop implements AutoCloseable {
    static final Set<String> TABLES = Set.of("brand", "product");

    private static final Duration DAY = Duration.ofDays(1);

    private final LocalCluster cluster;
    private final String part;
    private final String token;
    private final CacheManager manager;

    ReleasedShop(LocalCluster cluster, String part) {
        this.cluster = cluster;
        this.part = part;
        token = cluster.tokens().mint("shop-" + part, TokenGroup.READER, DAY);
        manager = ReleasedData.caches(
                cluster,
                Map.of(
                        "concord.client.token",
                        token,
                        "concord.client.cache-prefix",
                        namespace(""),
                        "concord.client.caches.direct.contents",
                        "private"));
    }

    /** Writes the caches, the followed tables, and a subscriber that lasts until {@link #close}. */
    void write() throws IOException {
        // The Raft log gets only the fingerprint of a private key.
        ReleasedCaches.awaitLocalHit(local("direct"), "Emma");
        var evicted = http().post("/v1/caches/evict?stored-key=s:Emma&namespace=" + namespace("direct"));
        assertThat(evicted.statusCode()).as(Client.text(evicted)).isEqualTo(200);

        // The first shared value ends the direct mode.
        ReleasedCaches.awaitLocalHit(local("once-direct"), "Emma");
        try (var other = new ReleasedShop(cluster, part)) {
            other.shared("once-direct").put("Emma", 1);
        }

        // A cache without the prefix has this tag, too, and keeps its entries.
        var tagged = spring(CacheSettings.DEFAULTS.withTags("results-" + part));
        var offers = requireNonNull(tagged.getCache("offers"));
        offers.put("evicted", 1);
        tagged.evictTag("results-" + part);
        offers.put("kept", 2);

        // concord-jdbc makes the same call with five minutes, which a test on a busy machine can miss.
        tables().follow(TABLES, DAY);
    }

    Cache local(String name) {
        return requireNonNull(
                spring(CacheSettings.DEFAULTS.withValues(Values.LOCAL)).getCache(name));
    }

    Cache shared(String name) {
        return requireNonNull(spring(CacheSettings.DEFAULTS).getCache(name));
    }

    TableChanges tables() {
        var tables = spring(CacheSettings.DEFAULTS.withValues(Values.LOCAL)).tableChanges();
        await().atMost(Clusters.START_TIMEOUT).until(tables::isCurrent);
        return tables;
    }

    String namespace(String cache) {
        return "shop-" + part + "." + cache;
    }

    Client http() {
        return new Client(cluster.endpoint(ReleasedData.NODE), token);
    }

    private ConcordCacheManager spring(CacheSettings defaults) {
        return ConcordCacheManager.builder(manager).cacheDefaults(defaults).build();
    }

    @Override
    public void close() {
        manager.close();
    }
}
