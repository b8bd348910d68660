package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.ResultCommand;
import io.concord.cli.console.StandardInput;
import io.concord.cli.console.Terminal;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that asks a cluster, with the options for that. */
@Command(exitCodeList = {ExitCodes.REFUSED_TEXT, ExitCodes.UNAVAILABLE_TEXT})
public abstract class RemoteCommand extends ResultCommand {
    @Mixin
    private AccessOptions access = new AccessOptions();

    @Override
    public void readFrom(StandardInput ofCommand) {
        super.readFrom(ofCommand);
        access.readFrom(ofCommand);
    }

    protected AccessOptions access() {
        return access;
    }

    /** Sends a request to the cluster, see {@link RemoteCluster#send}. */
    protected RemoteAnswer send(Request request) {
        return access.cluster().send(request);
    }

    /**
     * Prints the answer of the cluster: unchanged with {@code --output json}, otherwise for people.
     *
     * @param people returns words or a table
     * @return {@link ExitCodes#OK}
     */
    protected int show(RemoteAnswer answer, Function<JsonObject, Object> people) {
        print(isJson() ? answer.text() : people.apply(answer.json()));
        return ExitCodes.OK;
    }

    /** Like the method above, for an answer whose member {@code name} is a list. */
    protected int show(RemoteAnswer answer, String name, Function<List<JsonObject>, Object> people) {
        return show(answer, body -> people.apply(JsonValues.objects(body, name)));
    }

    /**
     * Prints one line of a long result.
     *
     * @throws CommandFailure if the output cannot be written any more: its reader has ended, or the disk is full
     */
    protected void stream(String line) {
        print(line);
        if (terminal().isLost()) {
            throw CommandFailure.local(Terminal.LOST);
        }
    }
}
