package io.concord.cli.history;

import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(name = "undo")
public final class UndoCommand extends RemoteCommand {
    @Override
    public Integer call() {
        throw new UnsupportedOperationException("SKELETON");
    }
}
