package io.concord.cli.members;

import io.concord.cli.console.CommandGroup;
import io.concord.cli.remote.ChangeCommand;
import jakarta.json.Json;
import picocli.CommandLine.Command;

@Command(name = "leader", description = "Moves leadership to another member.", subcommands = LeaderCommand.Move.class)
public final class LeaderCommand extends CommandGroup {
    @Command(
            name = "move",
            description = {
                "Moves leadership to another member and waits until that member leads.",
                "The most up-to-date member takes over."
            },
            exitCodeList = "5:no member can take over, or none did in time")
    static final class Move extends ChangeCommand {
        @Override
        public Integer call() {
            var cluster = access().cluster();
            var successor = new HandOver(cluster, StatusView.leader(cluster)).carryOut();
            return show(
                    Json.createObjectBuilder().add("successor", successor),
                    () -> "'" + successor + "' is the leader now");
        }
    }
}
