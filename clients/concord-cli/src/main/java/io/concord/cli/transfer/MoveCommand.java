package io.concord.cli.transfer;

import io.concord.core.protocol.Routes;
import picocli.CommandLine.Command;

/** {@code concord move}. */
@Command(
        name = "move",
        description = {
            "Moves all entries of a prefix to another prefix, in one commit.",
            "The entries keep their content types, tags, times to live and leases."
        })
public final class MoveCommand extends PrefixCommand {
    public MoveCommand() {
        super(Routes.MOVE);
    }
}
