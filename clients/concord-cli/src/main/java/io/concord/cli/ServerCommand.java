package io.concord.cli;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.TerminalCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code concord server}. Only provides the help: the script {@code bin/concord} starts the server without this class. */
@Command(
        name = "server",
        description = {
            "Starts one node in the foreground. A folder of 'concord init' or CONCORD_... variables configure it.",
            "It needs the archive of a release. To try Concord out, use 'concord dev', which starts a whole "
                    + "cluster."
        },
        exitCodeList = {
            "75:the start failed for a temporary reason, such as a port in use",
            "78:the configuration is wrong",
            "143:the node was asked to stop"
        })
final class ServerCommand extends TerminalCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "FOLDER",
            description = "Folder of the member. The node keeps its data in FOLDER/data, and its logs in FOLDER/run.")
    @Nullable String folder;

    @Override
    public Integer call() {
        terminal().warn("only the script bin/concord can start the server");
        return ExitCodes.USAGE;
    }
}
