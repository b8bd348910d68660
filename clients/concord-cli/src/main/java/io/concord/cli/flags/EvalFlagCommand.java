package io.concord.cli.flags;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.flags.Attributes;
import io.concord.core.flags.Document;
import io.concord.core.flags.Evaluation;
import io.concord.core.flags.Flag;
import jakarta.json.Json;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord flag eval}. */
@Command(
        name = "eval",
        description = {
            "Shows the variant of a feature flag that an application gets for an evaluation context.",
            "  concord flag eval price --context '{\"targetingKey\":\"alice\"}'"
        },
        exitCodeList = {"3:the evaluation fails, so callers get their default values", "7:the flag does not exist"})
final class EvalFlagCommand extends RemoteCommand {
    @Mixin
    private PrefixOption prefix = new PrefixOption();

    @Parameters(paramLabel = "FLAG", description = "Key of the flag.")
    private String key = "";

    @Option(
            names = "--context",
            paramLabel = "JSON",
            description = "Attributes as a JSON object; targetingKey identifies the user (default: no attributes).")
    private String context = "{}";

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Evaluate the flag in this file, not the stored one; - for standard input.")
    private @Nullable Path file;

    @Override
    public Integer call() {
        var attributes = attributes();
        var flag = flag();
        Finding.of(flag).forEach(finding -> terminal().warn(finding.toString()));
        var evaluation = flag.evaluate(attributes, System::currentTimeMillis);
        var result = Json.createObjectBuilder().add("flag", key);
        var variant = evaluation.variant();
        if (variant != null) {
            result.add("value", NodeJson.shown(flag.json().get(Flag.VARIANTS).get(variant)))
                    .add("variant", variant);
        }
        result.add("reason", evaluation.reason().name());
        boolean hasFailed = evaluation.reason() == Evaluation.Reason.ERROR;
        if (hasFailed) {
            result.add("error", evaluation.error());
        }
        if (flag.json().get(Flag.METADATA).isObject()) {
            result.add("metadata", NodeJson.shown(flag.json().get(Flag.METADATA)));
        }
        show(result.build());
        return hasFailed ? ExitCodes.CHECK_FAILED : ExitCodes.OK;
    }

    private Flag flag() {
        var stored = prefix.of(this::send);
        if (file == null) {
            return Finding.require(key, stored.all().flags(), "below " + stored.prefix());
        }
        var source = input(file);
        var checked = new FlagFile(source.name(), SavedDocument.read(source), key).check(stored);
        return Finding.require(key, checked.orFail(terminal(), "the flag is not evaluated"), "in " + source.name());
    }

    private Attributes attributes() {
        var document = Document.ofJson(context);
        var root = document.root();
        if (!root.isObject() || !document.mistakes().isEmpty()) {
            throw usage("--context must be a JSON object such as '{\"targetingKey\":\"alice\",\"country\":\"DE\"}': "
                    + (document.mistakes().isEmpty()
                            ? "it is " + root.type()
                            : document.mistakes().get(0)));
        }
        var user = root.get(Attributes.TARGETING_KEY);
        if (user.value() != null && !(user.value() instanceof String)) {
            throw usage("targetingKey in --context is " + user.type() + "; it must be a text, so put it in quotes");
        }
        return Attributes.of(root);
    }
}
