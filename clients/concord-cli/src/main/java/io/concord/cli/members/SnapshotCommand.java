package io.concord.cli.members;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.RemoteCommand;
import jakarta.json.Json;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.function.Consumer;
import picocli.CommandLine.Command;

/** {@code concord snapshot}: asks every endpoint for a snapshot, even if one of them fails. */
@Command(
        name = "snapshot",
        description = {
            "Makes every node of --endpoint write a snapshot and delete the log before it.",
            "Without --timeout, it waits as long as a node writes."
        },
        exitCodeList = {
            "0:every node wrote a snapshot",
            "3:at least one node did not write a snapshot",
            ExitCodes.REFUSED_TEXT + ", each of them",
            "5:no node answered"
        })
public final class SnapshotCommand extends RemoteCommand {
    @Override
    public Integer call() {
        var endpoints = access().cluster().access().endpoints();
        var failures = new ArrayList<CommandFailure>();
        for (var endpoint : endpoints) {
            try {
                write(endpoint);
            } catch (CommandFailure e) {
                failures.add(e);
                terminal()
                        .warn(endpoint
                                + (e.exitCode() == ExitCodes.INDETERMINATE
                                        ? " may still be writing its snapshot: "
                                        : " did not write a snapshot: ")
                                + e.getMessage());
            }
        }
        if (failures.isEmpty()) {
            return ExitCodes.OK;
        }
        var codes = failures.stream().map(CommandFailure::exitCode).distinct().toList();
        boolean isOneForAll = failures.size() == endpoints.size() && codes.size() == 1;
        return isOneForAll ? codes.get(0) : ExitCodes.CHECK_FAILED;
    }

    private void write(URI endpoint) {
        Consumer<Duration> progress = waited ->
                terminal().err().println(endpoint + ": waiting for the snapshot (" + waited.toSeconds() + " s so far)");
        var snapshot = new SnapshotWait(access(), endpoint, isGiven("--timeout"), progress).await();
        show(
                Json.createObjectBuilder(snapshot).add("endpoint", endpoint.toString()),
                () -> endpoint + ": snapshot up to index " + JsonValues.text(snapshot.get("index")) + " of the log");
    }
}
