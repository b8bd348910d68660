package io.concord.it.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.it.Clusters;
import io.concord.it.ConfiguredApplication;
import io.concord.it.Host;
import io.concord.it.OtherJvm;
import io.concord.it.SharedCluster;
import io.concord.it.ShopOperator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests applications that run and start while all nodes are down: with MicroProfile Config and a feature flag, with the configuration
 * of Spring Boot, and with Spring Session.
 */
@Tag("long")
@ExtendWith(SharedCluster.class)
class OutageIT {
    private static final Duration OUTAGE = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final LocalCluster cluster;

    OutageIT(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /** An instance of each application. */
    private record Instances(OtherJvm configured, Instance sample, Instance sessions) implements AutoCloseable {
        /** @param copies the directory for the last copies of the configuration */
        static Instances start(LocalCluster cluster, Path copies) throws IOException {
            return new Instances(
                    ConfiguredApplication.start(Host.of(cluster), copies.resolve("configured")),
                    Instance.start(Host.of(cluster), "--concord.config.copy=" + copies.resolve("sample")),
                    Instance.withSessions(Host.of(cluster)));
        }

        String greeting() throws IOException {
            return configured.execute("greeting");
        }

        String flag() throws IOException {
            return configured.execute(ShopOperator.FLAG);
        }

        String greetingOfSample() throws Exception {
            return sample.get("/greeting");
        }

        /** Waits until all have started. */
        List<String> values() throws Exception {
            sessions.uri("/");
            return List.of(greeting(), flag(), greetingOfSample());
        }

        @Override
        public void close() {
            configured.close();
            sample.close();
            sessions.close();
        }
    }

    @Test
    void applications_keep_their_values_start_with_the_last_ones_and_then_follow_changes(@TempDir Path copies)
            throws Exception {
        var alice = new Browser();
        try (var operator = new ShopOperator(Host.of(cluster))) {
            var values = List.of(operator.greet("hello"), operator.switchFlag(), "hello");
            try (var one = Instances.start(cluster, copies)) {
                assertThat(one.values()).isEqualTo(values);
                assertThat(alice.logIn(one.sessions())).isEqualTo("alice: 1");

                var begin = System.nanoTime();
                cluster.layout().nodes().forEach(node -> cluster.kill(node.id()));
                try (var other = Instances.start(cluster, copies)) {
                    await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
                        assertThat(List.of(one.values(), other.values())).containsOnly(values);
                        return System.nanoTime() - begin > OUTAGE.toNanos();
                    });
                    cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);

                    operator.requireGreetingFollowed(
                            List.of(one::greeting, other::greeting, one::greetingOfSample, other::greetingOfSample));
                    operator.requireFlagFollowed(List.of(one::flag, other::flag));
                    assertThat(alice.get(one.sessions(), "/")).isEqualTo("alice: 2");
                    assertThat(alice.get(other.sessions(), "/")).isEqualTo("alice: 3");
                }
            }
        }
    }
}
