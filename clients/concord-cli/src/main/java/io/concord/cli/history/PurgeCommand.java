package io.concord.cli.history;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.store.NamespaceOption;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "purge",
        description = {
            "Removes all versions of a key except the newest one.",
            "To remove a password, overwrite or delete the entry first. Only administrators can purge, and no undo"
                    + " brings the versions back.",
            "The files of the log and of the snapshots keep old values for a while, and backups keep them for good."
                    + " The page History of the manual says how to remove them."
        },
        exitCodeList = {ExitCodes.OK_TEXT + ", even if the key has no versions", ExitCodes.INDETERMINATE_TEXT})
final class PurgeCommand extends HistorySubcommand {
    @Mixin
    private NamespaceOption namespace = new NamespaceOption();

    @Parameters(paramLabel = "KEY", description = "Key of the entry.")
    private String key = "";

    @Override
    public Integer call() {
        var selection = new Selection(namespace.name(), key, null, null);
        var answer = send(selection.on(Request.delete(Routes.HISTORY)));
        show(answer, HistorySubcommand::removed);
        if (!answer.json().getBoolean("existed")) {
            terminal().warn("the history had no versions of " + selection + "; check the key and the namespace");
        } else if (!isJson()) {
            terminal()
                    .warn(
                            "the newest version stays. If it has the secret, overwrite or delete the entry and purge again");
            terminal()
                    .warn(
                            "the log, the snapshots and backups still have old values; see the page History of the manual");
        }
        return ExitCodes.OK;
    }
}
