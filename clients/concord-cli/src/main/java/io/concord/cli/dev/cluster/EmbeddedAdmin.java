package io.concord.cli.dev.cluster;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.dev.cluster.NodeHealth.Phase;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.remote.Access;
import io.concord.cli.remote.RemoteCluster;
import io.concord.cli.tokens.SecretProof;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Sends requests to an embedded node as an administrator, with a proof of the secret in its data directory.
 *
 * @param layout a cluster of one embedded node
 */
record EmbeddedAdmin(ClusterLayout layout) {
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(10);

    /** Asks the node once for its status. */
    NodeHealth health(Duration timeout) {
        try {
            var status = cluster(timeout)
                    .sendOnce(layout.endpoints().get(0), Request.get(Routes.CLUSTER_STATUS))
                    .json()
                    .getString("status", "");
            return status.equals("ok")
                    ? new NodeHealth(Phase.READY, "")
                    : new NodeHealth(Phase.WAITING, "its status is '" + status + "'");
        } catch (CommandFailure e) {
            var phase = e.exitCode() == ExitCodes.UNAVAILABLE ? Phase.STARTING : Phase.WAITING;
            return new NodeHealth(phase, String.valueOf(e.getMessage()));
        }
    }

    /** Creates one of Concord's own tokens. It is part of the data, so it stays valid after a restart. */
    String createToken(String name, TokenGroup group, Duration validity) {
        var body = Json.createObjectBuilder()
                .add("name", name)
                .add("groups", Json.createArrayBuilder(group.claims()))
                .add("lifetime", validity.toString())
                .build();
        try {
            var request = Request.post(Routes.TOKENS).json(body.toString());
            return cluster(TOKEN_TIMEOUT).send(request).json().getString("token");
        } catch (CommandFailure e) {
            // 'concord dev' has one exit code for all failures.
            throw CommandFailure.local("the embedded node did not create a token: " + e.getMessage(), e);
        }
    }

    private RemoteCluster cluster(Duration timeout) {
        var proof = SecretProof.of(layout.files().tokensSecret(), layout.name(), Instant.now());
        return new RemoteCluster(new Access(layout.endpoints(), Optional.of(proof), Optional.empty(), timeout));
    }
}
