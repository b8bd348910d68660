package io.concord.cli.transfer;

import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(name = "move")
public final class MoveCommand extends RemoteCommand {
    @Override
    public Integer call() {
        throw new UnsupportedOperationException("SKELETON");
    }
}
