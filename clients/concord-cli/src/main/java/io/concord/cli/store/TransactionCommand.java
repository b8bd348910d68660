package io.concord.cli.store;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.ChangeCommand;
import io.concord.core.format.SavedText;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "txn",
        description = {
            "Executes a transaction: all steps of 'then' if every comparison is true, otherwise all steps of "
                    + "'else'.",
            "  {\"compare\":[{\"key\":\"a\",\"target\":\"value\",\"relation\":\"=\",\"value\":1}],",
            "   \"then\":[{\"op\":\"put\",\"key\":\"a\",\"value\":2}],\"else\":[{\"op\":\"get\",\"key\":\"a\"}]}",
            "Entries that 'get' or 'list --values' printed with '--output json' are put back, if none has changed since."
        },
        exitCodeList = {"0:success, with either branch", "7:the namespace or lease does not exist"})
public final class TransactionCommand extends ChangeCommand {
    private static final Path STANDARD_INPUT = Path.of("standard input");

    private final InputStream input;

    @Mixin
    private WriteOptions options = new WriteOptions();

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "File with the JSON (default: standard input).")
    private @Nullable Path file;

    @Option(names = "--dry-run", description = "Print the result without changing anything.")
    private boolean dryRun;

    public TransactionCommand(InputStream input) {
        this.input = input;
    }

    @Override
    public Integer call() {
        var request = options.on(Request.post(Routes.TRANSACTIONS)).json(text());
        print(send(dryRun ? request.with(QueryParameters.DRY_RUN, true) : request)
                .text());
        return ExitCodes.OK;
    }

    /** Returns the transaction. Entries become the puts of one: several with a line each, or one that an editor has formatted. */
    private static String transaction(byte[] bytes) throws IOException {
        var lines =
                SavedText.decode(bytes).lines().filter(line -> !line.isBlank()).toList();
        if (!lines.isEmpty() && isEntry(lines.get(0))) {
            return puts(lines);
        }
        var text = JsonValues.checked(bytes);
        return isEntry(text) ? puts(List.of(text)) : text;
    }

    private static String puts(List<String> entries) throws IOException {
        var puts = Json.createArrayBuilder();
        for (var entry : entries) {
            puts.add(Json.createObjectBuilder(JsonValues.object(entry)).add("op", "put"));
        }
        return Json.createObjectBuilder().add("then", puts).build().toString();
    }

    private static boolean isEntry(String text) {
        try {
            return JsonValues.object(text).containsKey("key");
        } catch (IOException e) {
            return false;
        }
    }

    private String text() {
        try {
            return transaction(file == null ? input.readAllBytes() : Files.readAllBytes(file));
        } catch (IOException e) {
            throw CommandFailure.unreadable("the transaction", file == null ? STANDARD_INPUT : file, e);
        }
    }
}
