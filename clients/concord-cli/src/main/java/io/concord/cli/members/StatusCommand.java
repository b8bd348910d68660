package io.concord.cli.members;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Table;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.model.Escaped;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

@Command(
        name = "status",
        description =
                "Shows leader, revision, sizes and members, as one node sees them, and checks the health at all endpoints.",
        exitCodeList = {
            "0:the cluster is healthy",
            "3:the cluster has a fault, such as no leader or an unreachable voter"
        })
public final class StatusCommand extends RemoteCommand {
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB");

    @Override
    public Integer call() {
        var remote = access().cluster();
        var status = StatusView.any(remote);
        var problems = StatusView.health(status.withOthers(remote, this::warn)).problems();
        if (isJson()) {
            print(status.body());
        } else {
            var cluster = new Table(
                    "CLUSTER",
                    "STATUS",
                    "LEADER",
                    "TERM",
                    "REVISION",
                    "ENTRIES",
                    "BYTES",
                    "MEMORY",
                    "SEEN BY",
                    "MEMORY IN UNITS");
            cluster.row(
                    status.text("cluster"),
                    problems.isEmpty() || status.leader().isEmpty() ? status.text("status") : "degraded",
                    status.leader().orElse(""),
                    status.text("term"),
                    status.text("revision"),
                    status.text("entries"),
                    status.text("bytes"),
                    status.text("memoryBytes") + " of " + status.text("memoryBytesMax"),
                    status.node(),
                    size(status.number("memoryBytes")) + " of " + size(status.number("memoryBytesMax")));
            print(cluster);
            print("");
            print(members(status));
        }
        problems.forEach(problem -> warn("problem: " + problem));
        return problems.isEmpty() ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
    }

    private static String size(long bytes) {
        double value = bytes;
        int unit = 0;
        for (; value >= 1024 && unit < UNITS.size() - 1; unit++) {
            value /= 1024;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", value, UNITS.get(unit));
    }

    private void warn(String line) {
        terminal().err().println(Escaped.text(line));
    }

    static Table members(StatusView status) {
        var members = JsonValues.objects(status.body(), "members");
        return new Table("MEMBER", "ADDRESS", "ROLE", "VOTER", "REACHABLE", "LAG", "REVISION", "VERSION")
                .rows(members, "id", "address", "role", "voter", "reachable", "lagEntries", "revision", "version");
    }
}
