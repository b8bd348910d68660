package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.core.backup.BackupReader;
import io.concord.embedded.EmbeddedConcord;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TwoClustersTest {
    private final Logger log = Logger.getLogger("io.concord.transport.SplitCheck");
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final EmbeddedConcord first = start();
    private final EmbeddedConcord second = start();

    @AfterEach
    void close() {
        log.setFilter(null);
        first.close();
        second.close();
    }

    @Test
    void a_client_and_a_cache_manager_warn_although_their_endpoint_works() throws Exception {
        log.setFilter(line -> !warnings.add(line.getMessage()));
        var endpoints = first.endpoint() + "," + second.endpoint();
        var token = tokenForBoth();
        var properties = new Properties();
        properties.setProperty("concord.client.endpoints", endpoints);
        properties.setProperty("concord.client.token", token);
        properties.setProperty("concord.client.preset", "local");

        try (var client = Concord.builder().endpoints(endpoints).token(token).connect();
                var provider = new ConcordCachingProvider()) {
            var prices =
                    provider.getCacheManager(null, null, properties).createCache("prices", LocalManagers.byReference());
            // On a busy machine, the first check can time out.
            await().atMost(Duration.ofSeconds(90)).until(() -> {
                client.entries().put("tea", "3");
                prices.get("tea");
                return warnings.size() == 2;
            });
        }

        assertThat(warnings)
                .allSatisfy(
                        line -> assertThat(line).contains("different clusters", first.endpoint(), second.endpoint()));
    }

    private String tokenForBoth() throws Exception {
        var created = Operator.post(
                first, "tokens", "{\"name\":\"shop\",\"lifetime\":\"1h\",\"groups\":[\"concord-writer\"]}");
        var backup = new BackupReader(
                new ByteArrayInputStream(Operator.send(first, "GET", "cluster/backup?tokens=true", new byte[0])));
        for (var part : backup.tokens()) {
            Operator.post(
                    second,
                    "cluster/restore-tokens",
                    "{\"part\":\"" + Base64.getEncoder().encodeToString(part.encode()) + "\"}");
        }
        return created.get("token").text();
    }

    private static EmbeddedConcord start() {
        return EmbeddedConcord.builder()
                .setting("concord.tokens.secret", "the same secret for the tokens of both clusters")
                .start();
    }
}
