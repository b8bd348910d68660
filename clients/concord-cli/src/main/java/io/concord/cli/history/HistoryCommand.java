package io.concord.cli.history;

import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(name = "history")
public final class HistoryCommand extends RemoteCommand {
    @Override
    public Integer call() {
        throw new UnsupportedOperationException("SKELETON");
    }
}
