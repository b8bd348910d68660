package io.concord.cli.transfer;

import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(name = "copy")
public final class CopyCommand extends RemoteCommand {
    @Override
    public Integer call() {
        throw new UnsupportedOperationException("SKELETON");
    }
}
