package io.concord.cli.flags;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.ReasonOption;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.openfeature.evaluator.Document;
import io.concord.openfeature.evaluator.Flag;
import io.concord.openfeature.evaluator.SharedRules;
import io.concord.transport.Request;
import jakarta.json.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord flag set}: reads the flag, changes it, and writes it unless it has changed since. */
@Command(
        name = "set",
        description = {
            "Gives all users a variant of a feature flag, or some of them.",
            "Creates a flag with the variants on and off if there is none:",
            "  concord flag set new-dashboard on --percent 10"
        },
        exitCodeList = {
            ExitCodes.REFUSED_TEXT + ", or the flag has rules of its own",
            "7:the flag does not exist or has no such variant"
        })
final class SetFlagCommand extends ChangeCommand {
    @Mixin
    private PrefixOption prefix = new PrefixOption();

    @Mixin
    private ReasonOption reason = new ReasonOption();

    @Parameters(index = "0", paramLabel = "FLAG", description = "Key of the flag.")
    private String flag = "";

    @Parameters(index = "1", paramLabel = "VARIANT", description = "Name of the variant, such as on.")
    private String variant = "";

    @Option(
            names = "--percent",
            paramLabel = "PERCENT",
            description = "Share of the users that get the variant, from 0 to 100. The same users keep it when the"
                    + " share grows.")
    private @Nullable Integer percent;

    @Option(names = "--force", description = "Replace the rules of the flag, which otherwise keep it unchanged.")
    private boolean force;

    @Override
    public Integer call() {
        if (percent != null && (percent < 0 || percent > 100)) {
            throw usage("--percent is " + percent + "; it must be between 0 and 100");
        }
        if (flag.isEmpty()) {
            throw usage("FLAG is empty; give the key of a flag, such as new-dashboard");
        }
        var stored = prefix.of(this::send);
        var before = stored.get(flag);
        var definition = before.map(entry -> definition(entry.document(), stored.prefix()))
                .orElseGet(() -> FlagDefinition.create(flag, variant));
        var after = (percent == null ? definition.forAll(variant, force) : definition.forSome(variant, percent, force))
                .toString();
        var request = reason.on(Request.put(Routes.KV))
                .with(QueryParameters.KEY, stored.prefix() + flag)
                .json(after);
        var answer =
                send(before.map(entry -> request.ifRevision(entry.revision())).orElseGet(request::ifAbsent));
        var written = new Flag(flag, Document.ofJson(after), SharedRules.none());
        Finding.of(written).forEach(finding -> terminal().warn(finding.toString()));
        if (!written.isEnabled()) {
            terminal()
                    .warn("flag '" + flag
                            + "' is disabled, so callers still get their default values; set its \"state\""
                            + " to \"ENABLED\" in the entry '" + stored.prefix() + flag + "'");
        }
        long revision = answer.headers().firstValueAsLong(Headers.REVISION).orElse(0);
        return show(
                Json.createObjectBuilder().add("flag", flag).add("revision", revision), () -> "revision " + revision);
    }

    private FlagDefinition definition(Document entry, String below) {
        if (!entry.root().isObject()) {
            throw CommandFailure.local("entry '" + below + flag + "' is not a flag: "
                    + (entry.isBroken() ? new Finding("", entry.mistakes().get(0)) : "its value must be a JSON object")
                    + "; store one with 'concord flag put', or delete the entry");
        }
        return new FlagDefinition(flag, entry.root());
    }
}
