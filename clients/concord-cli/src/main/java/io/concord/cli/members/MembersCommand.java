package io.concord.cli.members;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.RemoteCommand;
import picocli.CommandLine.Command;

@Command(name = "members", description = "Lists the members, including learners.")
public final class MembersCommand extends RemoteCommand {
    @Override
    public Integer call() {
        var status = StatusView.any(access().cluster());
        print(isJson() ? status.body().getJsonArray("members") : StatusCommand.members(status));
        return ExitCodes.OK;
    }
}
