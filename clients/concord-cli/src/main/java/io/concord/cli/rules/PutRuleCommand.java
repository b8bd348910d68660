package io.concord.cli.rules;

import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.ChangeCommand;
import io.concord.transport.Request;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "put",
        description = {
            "Creates or replaces a rule.",
            "From the first rule on, the groups concord-reader and concord-writer have only the permissions that "
                    + "rules grant them."
        })
final class PutRuleCommand extends ChangeCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the rule.")
    private String name = "";

    @Option(names = "--group", paramLabel = "GROUP", description = "Group that gets the permissions. Can be repeated.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            description = "Subject that gets the permissions. Can be repeated.")
    private List<String> subjects = new ArrayList<>();

    @Option(names = "--anybody", description = "Every caller with a valid token gets the permissions.")
    private boolean anybody;

    @Option(
            names = "--grant",
            paramLabel = "VERBS:NAMESPACE:KEY",
            converter = GrantText.class,
            description =
                    "Permissions as VERBS:NAMESPACE:KEYS, such as read,write:shop:carts/** or read:*:**. Can be repeated.")
    private List<JsonObject> grants = new ArrayList<>();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "File with the rule as JSON, instead of these options; - for standard input.")
    private @Nullable Path file;

    @Option(
            names = "--if-revision",
            paramLabel = "N",
            description = "Store the rule only if the existing one has this revision; 0 if there must be none.")
    private @Nullable Long revision;

    @Override
    public Integer call() {
        var request = RulesCommand.onlyIf(
                revision, Request.put(RulesCommand.path(name)).json(body()));
        return show(
                send(request),
                rule -> "rule " + name + " is in force, at revision " + rule.getJsonNumber("revision")
                        + " of the rules");
    }

    private String body() {
        boolean described = !groups.isEmpty() || !subjects.isEmpty() || anybody || !grants.isEmpty();
        if (file != null) {
            if (described) {
                throw usage("give --file, or --group, --subject, --anybody and --grant, not both");
            }
            return JsonValues.checked("the rule", input(file));
        }
        if (grants.isEmpty() || (groups.isEmpty() && subjects.isEmpty() && !anybody)) {
            throw usage("a rule needs --grant, and --group, --subject or --anybody to grant it to");
        }
        return Json.createObjectBuilder()
                .add("groups", Json.createArrayBuilder(groups))
                .add("subjects", Json.createArrayBuilder(subjects))
                .add("anybody", anybody)
                .add("grants", Json.createArrayBuilder(grants))
                .build()
                .toString();
    }
}
