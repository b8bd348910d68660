package io.concord.cli.store;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.EventReader;
import io.concord.cli.remote.RemoteCluster;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code concord watch}: prints changes until it is stopped, and continues at another node if the connection is lost. */
@Command(
        name = "watch",
        description = "Streams changes until Ctrl-C. Reconnects to another node without losing changes.",
        exitCodeList = {
            ExitCodes.OK_TEXT + ": --count commits were printed",
            ExitCodes.REFUSED_TEXT + ", or its recent commits no longer contain the revision",
            "5:no endpoint could continue the watch in time",
            "7:the namespace does not exist"
        })
public final class WatchCommand extends RemoteCommand {
    private static final String ROW = "%10s  %-8s %-40s  %s";

    @Mixin
    private NamespaceOption namespace = new NamespaceOption();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Prefix of the keys.")
    private @Nullable String prefix;

    @Option(names = "--key", paramLabel = "KEY", description = "Only this key.")
    private @Nullable String key;

    @Option(
            names = "--from-revision",
            paramLabel = "REVISION",
            description = "First revision to show (default: from now on).")
    private @Nullable Long fromRevision;

    @Option(
            names = "--types",
            paramLabel = "TYPES",
            description = "Kinds of change: put, delete, expire (default: all).")
    private @Nullable String types;

    @Option(names = "--count", paramLabel = "NUMBER", description = "Stop after this number of commits.")
    private long count = Long.MAX_VALUE;

    private Optional<String> lastId = Optional.empty();
    private Optional<URI> lost = Optional.empty();
    private long printed;

    @Override
    public Integer call() {
        var cluster = access().cluster();
        if (!isJson()) {
            print(String.format(Locale.ROOT, ROW, "REVISION", "TYPE", "KEY", "VALUE"));
        }
        while (printed < count) {
            follow(cluster);
        }
        return ExitCodes.OK;
    }

    /**
     * Prints events until the connection ends, which is no failure: the next one continues after the last event, at another node
     * if there is one.
     */
    private void follow(RemoteCluster cluster) {
        var request = request();
        var response = lost.map(node -> cluster.openAfter(node, request)).orElseGet(() -> cluster.open(request));
        lost = Optional.of(response.uri());
        try (var events = new EventReader(response.body())) {
            while (printed < count) {
                var event = events.next();
                if (event.isEmpty()) {
                    return;
                }
                lastId = event.get().id().or(() -> lastId);
                show(event.get());
            }
        } catch (IOException e) {
            terminal()
                    .warn("the connection was lost (" + Escaped.text(String.valueOf(e.getMessage()))
                            + "); reconnecting");
        }
    }

    private void show(EventReader.Event event) throws IOException {
        switch (event.type()) {
            case "progress" -> {}
            case "end" -> end(JsonValues.object(event.data()));
            case "cut" ->
                terminal()
                        .warn(
                                JsonValues.object(event.data())
                                                .getString("reason", "")
                                                .equals("compacted")
                                        ? "the node no longer has the next changes; reconnecting"
                                        : "this client read too slowly; the watch continues");
            default -> {
                if (isJson()) {
                    stream(event.data());
                } else {
                    rows(event.id().orElse(""), JsonValues.object(event.data()));
                }
                printed++;
            }
        }
    }

    /** Ends the command, unless the node is stopping: then the watch continues at another node. */
    private static void end(JsonObject end) {
        var reason = end.getString("reason", "");
        if (!reason.equals("node-stopping")) {
            throw new CommandFailure(ExitCodes.REFUSED, "the cluster ended the watch: " + Escaped.text(reason));
        }
    }

    private void rows(String revision, JsonObject commit) {
        for (var each : commit.getJsonArray("events")) {
            var change = each.asJsonObject();
            stream(String.format(
                    Locale.ROOT,
                    ROW,
                    Escaped.text(revision),
                    Escaped.text(change.getString("type")),
                    Escaped.text(change.getString("key", "")),
                    Escaped.text(JsonValues.value(change))));
        }
    }

    private Request request() {
        var request = Request.get(namespace.watch())
                .withHeader("Accept", EventReader.CONTENT_TYPE)
                .with(QueryParameters.PREFIX, prefix)
                .with(QueryParameters.KEY, key)
                .with(QueryParameters.TYPES, types);
        return lastId.isPresent()
                ? request.withHeader(Headers.LAST_EVENT_ID, lastId.get())
                : request.with(QueryParameters.FROM_REVISION, fromRevision);
    }
}
