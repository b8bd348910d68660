package io.concord.cli.transfer;

import io.concord.core.protocol.Routes;
import picocli.CommandLine.Command;

/** {@code concord copy}. */
@Command(
        name = "copy",
        description = {
            "Copies all entries of a prefix to another prefix, in one commit.",
            "The entries keep their content types, tags, times to live and leases."
        })
public final class CopyCommand extends PrefixCommand {
    public CopyCommand() {
        super(Routes.COPY);
    }
}
