package io.concord.cli.flags;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.InputFile;
import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.ReasonOption;
import io.concord.core.flags.Document;
import io.concord.core.flags.Node;
import io.concord.core.flags.SharedRules;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.Json;
import jakarta.json.JsonObjectBuilder;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord flag put}: checks a file, and stores its flags in one transaction. */
@Command(
        name = "put",
        description = {
            "Checks and stores one feature flag, or all flags of a flagd file in one commit.",
            "The file has JSON or YAML. Flags that are not in it stay as they are:",
            "  concord flag put price --file price.json",
            "  concord flag put --file flags.flagd.json"
        },
        exitCodeList = {
            "1:the file cannot be read or has mistakes; nothing is stored",
            ExitCodes.REFUSED_TEXT + ", or the file changes a shared rule that other flags use",
            "7:the file does not have the flag"
        })
final class PutFlagCommand extends ChangeCommand {
    private static final Pattern FILE_NAME = Pattern.compile("(?i).*\\.(jsonc?|ya?ml)");

    @Mixin
    private PrefixOption prefix = new PrefixOption();

    @Mixin
    private ReasonOption reason = new ReasonOption();

    @Parameters(
            arity = "0..1",
            paramLabel = "FLAG",
            description = "Key of the flag. With a flagd file, only this flag is stored (default: all).")
    private @Nullable String flag;

    @Option(names = "--file", paramLabel = "FILE", description = "File with the flags (default: -, standard input).")
    private @Nullable Path file;

    @Option(names = "--force", description = "Replace shared rules, even if flags that are not in the file use them.")
    private boolean force;

    @Override
    public Integer call() {
        var stored = prefix.of(this::send);
        var source = input(file);
        var read = new FlagFile(source.name(), file == null ? piped(source) : SavedDocument.read(source), flag);
        var flags = read.check(stored).orFail(terminal(), "nothing is stored");
        var comparisons = Json.createArrayBuilder();
        var steps = Json.createArrayBuilder();
        flags.forEach((key, checked) -> steps.add(put(stored.prefix() + key, checked.json())));
        if (!read.sharedRules().members().isEmpty()) {
            var change = new SharedRulesChange(stored, read.sharedRules());
            if (!force) {
                change.requireNoEffectBeyond(flags.keySet());
            }
            comparisons.add(change.comparison());
            steps.add(put(stored.prefix() + SharedRules.KEY, change.merged()));
        } else if (flags.isEmpty()) {
            throw CommandFailure.local("nothing is stored, because the file has no flags");
        }
        long revision =
                commit(Json.createObjectBuilder().add("compare", comparisons).add("then", steps));
        return show(
                Json.createObjectBuilder()
                        .add("flags", Json.createArrayBuilder(flags.keySet()))
                        .add("revision", revision),
                () -> "revision " + revision + ": " + flags.size() + (flags.size() == 1 ? " flag" : " flags"));
    }

    private Document piped(InputFile source) {
        if (flag != null && FILE_NAME.matcher(flag).matches()) {
            throw usage("FLAG is '" + flag + "', which is the name of a file; write --file " + flag);
        }
        var bytes = SavedDocument.bytes(source);
        if (bytes.length == 0) {
            throw usage("--file is missing and standard input is empty");
        }
        return SavedDocument.of(bytes, source.name());
    }

    /** The value is strict JSON, which providers of all releases read. */
    private static JsonObjectBuilder put(String key, Node value) {
        return Json.createObjectBuilder()
                .add("op", "put")
                .add("key", key)
                .add("value", NodeJson.of(value).toString())
                .add("contentType", "application/json");
    }

    private long commit(JsonObjectBuilder transaction) {
        var outcome = send(reason.on(Request.post(Routes.TRANSACTIONS))
                        .json(transaction.build().toString()))
                .json();
        if (!outcome.getBoolean("succeeded")) {
            throw CommandFailure.unavailable(
                    "nothing is stored, because the shared rules have changed meanwhile; run the command again");
        }
        return outcome.getJsonNumber("revision").longValue();
    }
}
