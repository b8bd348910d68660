package io.concord.cli.history;

import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(name = "diff")
public final class DiffCommand extends RemoteCommand {
    public DiffCommand(java.io.InputStream in) {}

    @Override
    public Integer call() {
        throw new UnsupportedOperationException("SKELETON");
    }
}
