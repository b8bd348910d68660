package io.concord.cli.tokens;

import io.concord.cli.remote.ChangeCommand;
import io.concord.cli.remote.RemoteCluster;
import io.concord.cli.rules.GrantText;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code concord token create}. Only the token goes to standard output, so that a script can use it. */
@Command(
        name = "create",
        description = {
            "Creates a token and prints it.",
            "  TOKEN=$(concord token create ci --group concord-reader)",
            "The token is not shown again. If you lose it, create another one."
        })
final class CreateTokenCommand extends ChangeCommand {
    @Parameters(
            paramLabel = "NAME",
            description = "Name of the token. It becomes the author of entries written with it.")
    private String name = "";

    @Option(
            names = "--group",
            split = ",",
            paramLabel = "GROUP",
            description = "Group of the token, such as concord-reader, concord-writer or concord-admin.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--grant",
            paramLabel = "VERBS:NAMESPACE:KEY",
            converter = GrantText.class,
            description = "Permissions in addition to those of the groups, as VERBS:NAMESPACE:KEYS, such as "
                    + "read,watch:default:flags/** (* for every namespace). Can be repeated.")
    private List<JsonObject> grants = new ArrayList<>();

    @Option(
            names = "--lifetime",
            defaultValue = "30d",
            paramLabel = "TIME",
            description = "Lifetime of the token, at most 366d (default: ${DEFAULT-VALUE}).")
    private String lifetime = "30d";

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description =
                    "The secret file of the nodes (concord.tokens.secret-file). Use it to create the first token of a "
                            + "cluster.")
    private @Nullable Path secretFile;

    @Option(
            names = "--cluster",
            defaultValue = "concord",
            paramLabel = "NAME",
            description = "Name of the cluster (concord.cluster.name), with --secret-file (default: ${DEFAULT-VALUE}).")
    private String cluster = "concord";

    @Override
    public Integer call() {
        var body = Json.createObjectBuilder()
                .add("name", name)
                .add("groups", Json.createArrayBuilder(groups))
                .add("grants", Json.createArrayBuilder(grants))
                .add("lifetime", lifetime)
                .build();
        var answer = remote().send(Request.post(Routes.TOKENS).json(body.toString()));
        return show(answer, made -> {
            terminal()
                    .err()
                    .println("token " + made.getString("id") + " of '" + name + "' is valid until "
                            + made.getString("expires"));
            return made.getString("token");
        });
    }

    private RemoteCluster remote() {
        return new RemoteCluster(
                secretFile == null
                        ? access().access()
                        : access().accessWith(SecretProof.of(input(secretFile), cluster, Instant.now())));
    }
}
