package io.concord.cli.transfer;

import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(name = "export")
public final class ExportCommand extends RemoteCommand {
    public ExportCommand(java.io.OutputStream out) {}

    @Override
    public Integer call() {
        throw new UnsupportedOperationException("SKELETON");
    }
}
