package io.concord.cli.rules;

import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.console.Table;
import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.RemoteCommand;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rules",
        description = "Manages access rules.",
        subcommands = {
            RulesCommand.ListAll.class,
            RulesCommand.Get.class,
            PutRuleCommand.class,
            RulesCommand.Delete.class,
            ExplainCommand.class
        })
public final class RulesCommand extends CommandGroup {
    @Command(name = "list", description = "Lists the rules, one line for each grant.")
    static final class ListAll extends RemoteCommand {
        @Override
        public Integer call() {
            return show(send(Request.get(Routes.RULES)), "rules", RulesCommand::table);
        }
    }

    @Command(
            name = "get",
            description = "Shows a rule, one line for each grant.",
            exitCodeList = ExitCodes.NOT_FOUND_TEXT)
    static final class Get extends RemoteCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the rule.")
        private String name = "";

        @Override
        public Integer call() {
            return show(send(Request.get(path(name))), rule -> table(List.of(rule)));
        }
    }

    @Command(name = "delete", description = "Deletes a rule.", exitCodeList = ExitCodes.NOT_FOUND_TEXT)
    static final class Delete extends ChangeCommand {
        @Parameters(paramLabel = "NAME", description = "Name of the rule.")
        private String name = "";

        @Option(
                names = "--if-revision",
                paramLabel = "N",
                description = "Delete the rule only if it has this revision.")
        private @Nullable Long revision;

        @Override
        public Integer call() {
            send(onlyIf(revision, Request.delete(path(name))));
            return show(
                    Json.createObjectBuilder().add("name", name).add("deleted", true),
                    () -> "rule " + name + " is deleted");
        }
    }

    static String path(String name) {
        return Routes.RULES + "/" + Request.encoded(name);
    }

    /** @param revision of the existing rule; 0 if there must be none, null for no condition */
    static Request onlyIf(@Nullable Long revision, Request change) {
        return revision != null && revision == 0 ? change.ifAbsent() : change.ifRevision(revision);
    }

    private static Table table(List<JsonObject> rules) {
        var table = new Table("RULE", "REVISION", "FOR", "NAMESPACE", "KEY", "VERBS");
        for (var rule : rules) {
            for (var grant : JsonValues.objects(rule, "grants")) {
                table.row(
                        rule.getString("name"),
                        rule.getJsonNumber("revision").toString(),
                        grantees(rule),
                        grant.getString("namespace"),
                        grant.getString("key"),
                        JsonValues.texts(grant, "verbs"));
            }
        }
        return table;
    }

    /** Returns the groups and subjects to which a rule grants permissions. */
    private static String grantees(JsonObject rule) {
        var words = new ArrayList<String>();
        rule.getJsonArray("groups").getValuesAs(JsonString::getString).forEach(group -> words.add("group " + group));
        rule.getJsonArray("subjects").forEach(subject -> words.add("subject " + subject(subject)));
        if (rule.getBoolean("anybody")) {
            words.add("anybody");
        }
        return String.join(", ", words);
    }

    private static String subject(JsonValue value) {
        return value instanceof JsonString text
                ? text.getString()
                : value.asJsonObject().getString("subject") + " of "
                        + value.asJsonObject().getString("issuer");
    }
}
