package io.concord.it;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.NodeLayout;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Passes a running {@link LocalCluster} of three members to tests. All test classes share it, so they must leave it as they found
 * it. Only nodes may stay stopped: they are started when the cluster is passed again.
 */
public final class SharedCluster implements ParameterResolver {
    /** Interval at which idle watches report progress. */
    static final String PROGRESS_MILLIS = "500";

    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedCluster.class);

    private static final Map<Holder, String> TOKENS = new ConcurrentHashMap<>();

    private record Holder(LocalCluster cluster, TokenGroup group) {}

    private record Running(LocalCluster cluster) implements AutoCloseable {
        static Running start() {
            var options = Clusters.OPTIONS
                    .withEnvironment("CONCORD_WATCH_PROGRESS_MILLIS", PROGRESS_MILLIS)
                    // All nodes use the clock of one machine, so tokens can expire exactly on time.
                    .withEnvironment("CONCORD_AUTH_CLOCK_SKEW_SECONDS", "0");
            var cluster = Clusters.of(3, "shared", options);
            cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
            return new Running(cluster);
        }

        @Override
        public void close() {
            cluster.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == LocalCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return running(context);
    }

    /** Returns the cluster, with all its nodes running. */
    static LocalCluster running(ExtensionContext context) {
        var cluster = context.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent("running", key -> Running.start(), Running.class)
                .cluster();
        startWhatIsDown(cluster);
        return cluster;
    }

    private static void startWhatIsDown(LocalCluster cluster) {
        var down = cluster.layout().nodes().stream()
                .map(NodeLayout::id)
                .filter(id -> !cluster.isRunning(id))
                .toList();
        if (!down.isEmpty()) {
            down.forEach(cluster::start);
            cluster.awaitReady(Clusters.START_TIMEOUT);
        }
    }

    /** Returns a client of one node with {@link #token}. */
    static Client client(LocalCluster cluster, String nodeId, TokenGroup group) {
        return new Client(cluster.endpoint(nodeId), token(cluster, group));
    }

    /** Returns the token of {@code alice} in a group. It is always the same one, because a node verifies each token once. */
    static String token(LocalCluster cluster, TokenGroup group) {
        return TOKENS.computeIfAbsent(
                new Holder(cluster, group), holder -> cluster.tokens().mint("alice", group, Duration.ofDays(1)));
    }
}
