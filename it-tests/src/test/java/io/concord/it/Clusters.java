package io.concord.it;

import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LaunchOptions;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.SigningKey;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;

/**
 * Local clusters for tests, with free ports, an empty directory under {@code target}, and only the quick compiler (C1) of the
 * JVM.
 */
public final class Clusters {
    /**
     * The time to wait until a cluster is ready. Three servers start in 15 to 25 s on two idle cores, and take several times that
     * on busy ones.
     */
    public static final Duration START_TIMEOUT = Duration.ofMinutes(4);

    /** The cipher between members. With the quick compiler alone, AES-GCM is slow and would delay every message. */
    private static final String CIPHER = "TLS_CHACHA20_POLY1305_SHA256";

    /** Requests without a timeout of their own may take long on a busy machine, above all the first ones. */
    static final String REQUEST_TIMEOUT_MILLIS = "20000";

    static final LaunchOptions OPTIONS = LaunchOptions.NONE
            .withJvmArguments(
                    "-XX:TieredStopAtLevel=1",
                    "-Djdk.tls.client.cipherSuites=" + CIPHER,
                    "-Djdk.tls.server.cipherSuites=" + CIPHER)
            .withEnvironment("CONCORD_REQUEST_TIMEOUT_MILLIS", REQUEST_TIMEOUT_MILLIS);

    private Clusters() {}

    static LocalCluster of(int nodes, String name) {
        return of(nodes, name, OPTIONS);
    }

    static LocalCluster of(int nodes, String name, LaunchOptions options) {
        var cluster = new LocalCluster(
                new ClusterLayout(name, new FreePorts().nodes(nodes), emptied(name), libertyHome()), options);
        // All clusters have one key for their tokens, because creating a key takes a second.
        signingKey().save(cluster.layout().directory().resolve("keys"));
        return cluster;
    }

    private static synchronized SigningKey signingKey() {
        return SigningKey.inDirectory(
                Path.of("target", "clusters", "signing-key").toAbsolutePath());
    }

    /** Waits until all given nodes report the same leader, and returns its id. */
    public static String leader(LocalCluster cluster, List<String> ids, Duration timeout) {
        return await().atMost(timeout)
                .ignoreExceptions()
                .until(
                        () -> {
                            var leaders = new HashSet<String>();
                            for (var id : ids) {
                                leaders.add(SharedCluster.client(cluster, id, TokenGroup.READER)
                                        .status()
                                        .getString("leader", ""));
                            }
                            return leaders.size() == 1 ? leaders.iterator().next() : "";
                        },
                        leader -> !leader.isEmpty());
    }

    /** Returns the order in which to restart nodes: the leader last, so that the leadership moves only once. */
    static List<String> leaderLast(LocalCluster cluster, List<String> ids, Duration timeout) {
        var leader = leader(cluster, ids, timeout);
        var order = new ArrayList<>(ids);
        order.remove(leader);
        order.add(leader);
        return order;
    }

    public static Path libertyHome() {
        return Path.of(System.getProperty("liberty.home"));
    }

    public static Path projectHome() {
        return Path.of(System.getProperty("concord.home"));
    }

    /** Returns the path of a directory under {@code target} that does not exist. Deletes an earlier one with its contents. */
    public static Path emptied(String name) {
        var directory = Path.of("target", "clusters", name).toAbsolutePath();
        try {
            delete(directory);
            Files.createDirectories(directory.getParent());
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes a directory with its contents, if it exists. */
    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (var files = Files.walk(directory)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
