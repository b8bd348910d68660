package io.concord.cli.transfer;

import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(name = "import")
public final class ImportCommand extends RemoteCommand {
    public ImportCommand(java.io.InputStream in) {}

    @Override
    public Integer call() {
        throw new UnsupportedOperationException("SKELETON");
    }
}
