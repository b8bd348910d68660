package io.concord.cli.members;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Table;
import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description = "Shows leader, revision, sizes and members, as one node sees them.",
        exitCodeList = {
            "0:the cluster has a leader, and all voters are reachable",
            "3:the cluster has no leader, a voter is unreachable, or a member with a new disk waits for its vote"
        })
public final class StatusCommand extends RemoteCommand {
    @Override
    public Integer call() {
        var status = StatusView.any(access().cluster());
        if (isJson()) {
            print(status.body());
        } else {
            var cluster = new Table(
                    "CLUSTER", "STATUS", "LEADER", "TERM", "REVISION", "ENTRIES", "BYTES", "MEMORY", "SEEN BY");
            cluster.row(
                    status.text("cluster"),
                    status.text("status"),
                    status.leader().orElse(""),
                    status.text("term"),
                    status.text("revision"),
                    status.text("entries"),
                    status.text("bytes"),
                    status.text("memoryBytes") + " of " + status.text("memoryBytesMax"),
                    status.node());
            print(cluster);
            print("");
            print(members(status));
        }
        var waiting = status.members().stream().filter(Member::awaitsVote).toList();
        for (var member : waiting) {
            terminal()
                    .err()
                    .println("member '" + member.id() + "' does not have its vote back yet; stop no other member");
        }
        // Do not test whether they are voters, which is false for a voter that lost its disk.
        boolean isWhole = status.members().stream().allMatch(Member::reachable);
        return status.isOk() && isWhole && waiting.isEmpty() ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    static Table members(StatusView status) {
        var members = JsonValues.objects(status.body(), "members");
        return new Table("MEMBER", "ADDRESS", "ROLE", "VOTER", "REACHABLE", "LAG", "REVISION", "VERSION")
                .rows(members, "id", "address", "role", "voter", "reachable", "lagEntries", "revision", "version");
    }
}
