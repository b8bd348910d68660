package io.concord.cli.members;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.Pause;
import io.concord.cli.remote.RemoteCluster;
import io.concord.core.protocol.Durations;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import java.time.Instant;
import java.util.Optional;

/**
 * Moves leadership to another member. The leader only answers who should take over; that can fail, and the answer can be lost.
 * The status of the cluster therefore decides whether another member leads.
 *
 * @param before the status of the leader before the move
 */
record HandOver(RemoteCluster cluster, StatusView before) {
    /**
     * Asks the leader to hand over, and waits until another member leads.
     *
     * @return the id of the new leader
     * @throws CommandFailure if no member can take over, or none has done so in time
     */
    String carryOut() {
        var wanted = ask();
        var end = Instant.now().plus(cluster.access().timeout());
        while (true) {
            var leader = newLeader();
            if (leader.isPresent()) {
                return leader.get();
            }
            var late = late(wanted);
            if (Instant.now().isAfter(end)) {
                throw late;
            }
            Pause.untilNextCheck(late);
        }
    }

    /** Asks the leader to hand over. Returns the member that should take over; empty if the answer was lost. */
    private Optional<String> ask() {
        try {
            var answer = cluster.sendTo(before.endpoint(), Request.post(Routes.CLUSTER_HAND_OVER));
            var successor = JsonValues.text(answer.json().get("successor"));
            if (successor.isEmpty()) {
                throw CommandFailure.unavailable(
                        "no member can take over now; 'concord members' shows which are behind");
            }
            return Optional.of(successor);
        } catch (CommandFailure e) {
            if (e.exitCode() == ExitCodes.INDETERMINATE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns the leader of a later term, from the first endpoint that knows one. */
    private Optional<String> newLeader() {
        return cluster.access().endpoints().stream()
                .flatMap(endpoint -> StatusView.now(cluster, endpoint).stream())
                .filter(view -> view.term() > before.term())
                .flatMap(view -> view.leader().stream())
                .filter(leader -> !leader.equals(before.node()))
                .findFirst();
    }

    private CommandFailure late(Optional<String> wanted) {
        var known = wanted.map(successor -> "'" + successor + "' should take over from '" + before.node() + "'")
                .orElse("'" + before.node() + "' was asked to hand over and its answer was lost");
        return new CommandFailure(
                wanted.isPresent() ? ExitCodes.UNAVAILABLE : ExitCodes.INDETERMINATE,
                known + ", but no other leader was seen after term " + before.term() + " within "
                        + Durations.text(cluster.access().timeout())
                        + "; the move may have been given up. 'concord status' shows the leader");
    }
}
