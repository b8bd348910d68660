package io.concord.cli.members;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.DurationText;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Table;
import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.Pause;
import io.concord.cli.remote.RemoteCluster;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code concord upgrade}: helps to upgrade a cluster, one member after the other. */
@Command(
        name = "upgrade",
        description = {
            "Helps to upgrade a cluster while clients use it.",
            "Before you stop a member, run 'upgrade check'. When all members run the new release, run 'upgrade "
                    + "finish'."
        },
        subcommands = {UpgradeCommand.Check.class, UpgradeCommand.Finish.class})
public final class UpgradeCommand extends CommandGroup {
    @Command(
            name = "check",
            description = {
                "Says whether one member can be stopped now, and shows the release of each member.",
                "It can, if every node of --endpoint answers, the cluster is healthy, and the "
                        + "others have a majority."
            },
            exitCodeList = {"0:you can stop a member", "3:do not stop any member"})
    static final class Check extends RemoteCommand {
        @Option(
                names = "--wait",
                converter = DurationText.class,
                paramLabel = "TIME",
                description = "Maximum time to wait until a member can be stopped (default: check once).")
        private @Nullable Duration maxWait;

        @Override
        public Integer call() {
            var end = Instant.now().plus(maxWait == null ? Duration.ZERO : maxWait);
            while (true) {
                try {
                    var report = look(access().cluster());
                    if (report.mayBegin() || !Instant.now().isBefore(end)) {
                        show(report);
                        return report.mayBegin() ? ExitCodes.OK : ExitCodes.CHECK_FAILED;
                    }
                } catch (CommandFailure e) {
                    if (e.exitCode() != ExitCodes.UNAVAILABLE || !Instant.now().isBefore(end)) {
                        throw e;
                    }
                }
                Pause.untilNextCheck();
            }
        }

        /** Asks each endpoint once. Fails if none answers. */
        private static UpgradeReport look(RemoteCluster cluster) {
            var views = new ArrayList<StatusView>();
            var silent = new ArrayList<String>();
            CommandFailure last = null;
            for (var endpoint : cluster.access().endpoints()) {
                try {
                    views.add(StatusView.at(cluster, endpoint));
                } catch (CommandFailure e) {
                    last = e;
                    silent.add(endpoint + " does not answer: " + e.getMessage());
                }
            }
            if (last != null && views.isEmpty()) {
                throw last;
            }
            return UpgradeReport.of(views, silent);
        }

        private void show(UpgradeReport report) {
            if (isJson()) {
                print(report.json());
                return;
            }
            var all = JsonValues.objects(report.json(), "members");
            var table = new Table("MEMBER", "ROLE", "VOTER", "REACHABLE", "LAG", "VERSION", "READS LEVEL", "BEHIND");
            table.rows(all, "id", "role", "voter", "reachable", "lagEntries", "version", "formatLevelMax", "behind");
            print(table);
            print("");
            print("format level of the cluster: " + report.formatLevel());
            report.problems().forEach(problem -> print(Escaped.text("problem: " + problem)));
            print(report.advice());
        }
    }

    @Command(
            name = "finish",
            description = {
                "Lets the cluster use the formats of the new release. All members must run it.",
                "Afterwards no older release can join. The only way back is a backup."
            },
            exitCodeList = "4:a member runs an older release or is unreachable")
    static final class Finish extends ChangeCommand {
        @Override
        public Integer call() {
            var cluster = access().cluster();
            var leader = StatusView.leader(cluster);
            cluster.sendTo(leader.endpoint(), Request.post(Routes.CLUSTER_FINISH_UPGRADE));
            print(finished(cluster, leader.endpoint()));
            return ExitCodes.OK;
        }

        /** Returns the final message. The upgrade is finished even if the leader cannot report the new level now. */
        private String finished(RemoteCluster cluster, URI leader) {
            try {
                var level = StatusView.at(cluster, leader).text("formatLevel");
                return isJson() ? "{\"formatLevel\":" + level + "}" : "the cluster uses formats up to level " + level;
            } catch (CommandFailure e) {
                return isJson() ? "{}" : "the upgrade is finished";
            }
        }
    }
}
