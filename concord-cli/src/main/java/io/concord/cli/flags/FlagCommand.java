package io.concord.cli.store;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.RemoteAnswer;
import io.concord.cli.remote.RemoteRequest;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord flag}. */
@Command(name = "flag", description = "Changes feature flags.", subcommands = FlagCommand.Set.class)
public final class FlagCommand extends CommandGroup {
    /** The prefix of the entries, from which the provider for OpenFeature reads flags by default. */
    private static final String PREFIX = "flags/";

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
    static final class Set extends ChangeCommand {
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
            var before = read();
            var definition = before.map(entry -> new FlagDefinition(flag, json(entry)))
                    .orElseGet(() -> FlagDefinition.create(flag, variant));
            var after =
                    percent == null ? definition.forAll(variant, force) : definition.forSome(variant, percent, force);
            var request = RemoteRequest.put(Routes.KV)
                    .with(QueryParameters.KEY, PREFIX + flag)
                    .json(after.toString());
            var answer = send(before.map(entry -> request.ifRevision(
                            RemoteAnswer.revision(entry.headers()).orElseThrow()))
                    .orElseGet(request::ifAbsent));
            if (definition.isDisabled()) {
                terminal()
                        .warn("flag '" + flag
                                + "' is disabled, so callers still get their default values; set its \"state\""
                                + " to \"ENABLED\" in the entry '" + PREFIX + flag + "'");
            }
            long revision = answer.headers().firstValueAsLong(Headers.REVISION).orElse(0);
            return show(
                    Json.createObjectBuilder().add("flag", flag).add("revision", revision),
                    () -> "revision " + revision);
        }

        private Optional<RemoteAnswer> read() {
            try {
                return Optional.of(send(RemoteRequest.get(Routes.KV).with(QueryParameters.KEY, PREFIX + flag)));
            } catch (CommandFailure e) {
                if (e.is(ErrorCode.NOT_FOUND)) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        private JsonObject json(RemoteAnswer answer) {
            try {
                return JsonValues.object(answer.text());
            } catch (IOException e) {
                throw CommandFailure.local(
                        "entry '" + PREFIX + flag + "' is not a flag: its value must be a JSON object; store one, or"
                                + " delete the entry",
                        e);
            }
        }
    }
}
