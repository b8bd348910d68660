package io.concord.cli.members;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.Pause;
import io.concord.cli.remote.RemoteCluster;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.ProblemReason;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import java.time.Instant;

/**
 * Gives a member its vote, or removes it. The cluster does not recognize a repeated request here. If an answer is lost, the
 * status shows whether the member has its vote, but not whether it was removed: a voter that lost its disk has no vote there and
 * still counts. For a removal, the leader's refusal of a second request shows it.
 *
 * @param id of the member
 * @param voter whether the member should be a voter
 */
record VoteChange(RemoteCluster cluster, String id, boolean voter) {
    /**
     * Asks the endpoints until the leader has made the change.
     *
     * @throws CommandFailure if it is refused, there is no leader, or the outcome stays unknown
     */
    void carryOut() {
        try {
            cluster.sendUnnamed(request());
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCodes.INDETERMINATE) {
                throw explained(e);
            }
            var next = voter
                    ? "'concord members' shows whether it has its vote"
                    : "run the command again: if the member 'is no voter', it was removed";
            clarify(CommandFailure.indeterminate(e.getMessage() + "; " + next));
        }
    }

    /** Checks the result and repeats the request until the change is certain. A refusal can result from the first attempt. */
    private void clarify(CommandFailure indeterminate) {
        var end = Instant.now().plus(cluster.access().timeout());
        while (!voter || !hasVote()) {
            if (Instant.now().isAfter(end)) {
                throw indeterminate;
            }
            Pause.untilNextCheck(indeterminate);
            try {
                cluster.sendUnnamed(request());
                return;
            } catch (CommandFailure e) {
                if (!voter && e.is(ErrorCode.CONFLICT) && e.is(ProblemReason.NOT_A_VOTER)) {
                    return;
                }
            }
        }
    }

    private boolean hasVote() {
        try {
            var view = StatusView.any(cluster);
            return view.leader().isPresent()
                    && view.members().stream().anyMatch(member -> member.id().equals(id) && member.voter());
        } catch (CommandFailure e) {
            return false;
        }
    }

    private Request request() {
        var path = Routes.CLUSTER_MEMBERS + "/" + Request.encoded(id);
        return voter ? Request.post(path + "/promote") : Request.delete(path);
    }

    /** Returns a failure that lists the members if this one does not exist; otherwise the refusal itself. */
    private CommandFailure explained(CommandFailure refusal) {
        if (!refusal.is(ErrorCode.CONFLICT)) {
            return refusal;
        }
        var known = StatusView.any(cluster).members().stream().map(Member::id).toList();
        return known.contains(id)
                ? refusal
                : new CommandFailure(
                        ExitCodes.NOT_FOUND,
                        "there is no member '" + id + "'; members are " + String.join(", ", known));
    }
}
