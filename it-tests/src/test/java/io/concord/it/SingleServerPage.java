package io.concord.it;

import static io.concord.it.ComposeMembers.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.layout.FreePorts;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the steps for one server that are the same on a machine and in a container. The application is the Spring sample. */
final class SingleServerPage implements AutoCloseable {
    static final String DOCUMENT = "docs/operations/single-server.md";

    private static final String CONNECT = "Connect an application";

    private final Runbook page = Runbook.of(DOCUMENT);
    private final int port = new FreePorts().cluster();
    private final OperatorShell operator;
    private final Path home;
    private @Nullable Process shop;

    /** @param home the application's working directory */
    SingleServerPage(OperatorShell operator, Path home) throws IOException {
        this.home = Files.createDirectories(home);
        this.operator = operator.replace("scp ", "cp ").replace("shop@app1:", home.toString());
        // A busy machine can take longer than the default of ten seconds.
        for (var command :
                List.of("token create", "status", "get", "doctor", "member add", "backup create", "backup restore")) {
            operator.replace("concord " + command, "concord " + command + " --timeout 60s");
        }
        operator.replace("--timeout 60s root", "root");
        Files.createSymbolicLink(
                home.resolve("shop.jar"),
                Runbook.file("integrations/concord-spring-sample/target/concord-spring-sample.jar"));
    }

    void connectApplication() throws IOException {
        operator.run(page.block(CONNECT, 0));
        operator.run(page.block(CONNECT, 1).get(0));
        // The application's machine does not have the operator's token.
        shop = operator.in(home)
                .replace("java ", "env -u CONCORD_TOKEN_FILE -u CONCORD_PROFILES java " + ServerProcess.JVM_ARGS + " ")
                .start(page.block(CONNECT, 1).get(1) + " --server.port=" + port);

        assertThat(home.resolve("shop.properties"))
                .hasContent(operator.here(Examples.of(DOCUMENT, "properties").get(0)));
        assertThat(operator.run("stat -c %a concord-cluster/admin.token shop-access/token")
                        .lines())
                .containsOnly("600");
        assertThat(operator.tryOut("concord get greeting --token-file shop-access/token")
                        .exitCode())
                .isEqualTo(4);
        assertApplicationCaches();
    }

    /** A price names its load, so a repeated answer is a hit. */
    void assertApplicationCaches() throws IOException {
        var curl = "curl -fsS --noproxy '*' http://127.0.0.1:" + port;
        var seen = new HashSet<String>();
        var cached = eventually().until(() -> operator.run(curl + "/prices/7"), answer -> !seen.add(answer));

        operator.run(curl + "/catalogue -X DELETE");

        assertThat(operator.run(curl + "/prices/7")).isNotEqualTo(cached);
    }

    /** The doctor also judges the speed and the free space of this machine's disk, which the test cannot choose. */
    void checkAndBackUp() throws IOException {
        var commands = page.block("Keep it running");
        operator.run(commands.get(0));
        var report =
                Client.json(operator.tryOut(commands.get(1) + " --output json").out());
        operator.run(commands.get(2));

        assertThat(report.getJsonArray("findings").getValuesAs(JsonObject.class))
                .filteredOn(finding -> !finding.getString("check").matches("fsync|disk"))
                .isNotEmpty()
                .allMatch(finding -> finding.getString("result").equals("ok"));
    }

    void restore() throws IOException {
        operator.run(page.block(CONNECT, 0).get(1));
        operator.run(page.block("After a lost disk", 2).get(0).replace("FILE", "backups/*.backup"));
    }

    @Override
    public void close() {
        if (shop != null) {
            shop.destroyForcibly();
        }
    }
}
