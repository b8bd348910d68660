package io.concord.cli.store;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code concord list}. Prints each entry when it arrives, so that memory does not grow with the number of entries. */
@Command(
        name = "list",
        description = "Lists entries in the order of their keys, all as of one revision.",
        exitCodeList = ExitCodes.NOT_FOUND_TEXT)
public final class ListCommand extends RemoteCommand {
    private static final String ROW = "%-40s  %10s  %10s  %s";

    @Mixin
    private NamespaceOption namespace = new NamespaceOption();

    @Mixin
    private StaleOption stale = new StaleOption();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Prefix of the keys.")
    private @Nullable String prefix;

    @Option(names = "--from", paramLabel = "KEY", description = "First key of the range.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "KEY", description = "End of the range: the first key that is not listed.")
    private @Nullable String to;

    @Option(names = "--limit", paramLabel = "NUMBER", description = "Maximum number of entries.")
    private @Nullable Long limit;

    @Option(names = "--values", description = "Show the values. In a table they replace the other columns.")
    private boolean values;

    @Override
    public Integer call() {
        var request = Request.get(namespace.entries())
                .withHeader("Accept", "application/x-ndjson")
                .with(QueryParameters.PREFIX, prefix)
                .with(QueryParameters.FROM, from)
                .with(QueryParameters.TO, to);
        var response =
                access().cluster().open(stale.on(values ? request : request.with(QueryParameters.KEYS_ONLY, true)));
        long expected = response.headers().firstValueAsLong(Headers.COUNT).orElse(0);
        long wanted = limit == null ? expected : Math.min(limit, expected);
        try (var lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            if (!isJson()) {
                print(String.format(
                        Locale.ROOT, ROW, "KEY", "REVISION", values ? "VERSION" : "BYTES", values ? "VALUE" : "TYPE"));
            }
            for (long shown = 0; shown < wanted; shown++) {
                var line = lines.readLine();
                if (line == null) {
                    throw new IOException("the connection was closed");
                }
                stream(isJson() ? line : row(JsonValues.object(line)));
            }
        } catch (IOException e) {
            throw CommandFailure.unavailable("the list is incomplete: " + e.getMessage());
        }
        return ExitCodes.OK;
    }

    private String row(JsonObject entry) {
        return String.format(
                Locale.ROOT,
                ROW,
                Escaped.text(entry.getString("key")),
                entry.get("revision"),
                values ? entry.get("version") : entry.get("bytes"),
                Escaped.text(values ? JsonValues.value(entry) : entry.getString("contentType")));
    }
}
