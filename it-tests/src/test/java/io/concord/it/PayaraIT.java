package io.concord.it;

import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Runs concord-cdi on Payara Micro. Its data grid runs, because Payara's own interceptors cache only then. */
@Tag("long")
@BesideSharedCluster
class PayaraIT extends CdiContract {
    private static final String VERSION = "6.2025.10";

    /** The grid has one member, which listens on loopback and looks for no others. */
    private static final String GRID = """
            hazelcast:
              properties:
                hazelcast.phone.home.enabled: false
                hazelcast.socket.bind.any: false
              network:
                port: {port: %d, auto-increment: false}
                interfaces: {enabled: true, interfaces: [127.0.0.1]}
                join:
                  auto-detection: {enabled: false}
                  multicast: {enabled: false}
            """;

    private static final String COMMANDS = """
            set configs.config.server-config.network-config.network-listeners.network-listener.http-listener.address=127.0.0.1
            """;

    @Override
    protected ApplicationServer start(Map<String, String> environment) throws IOException {
        var directory = Clusters.emptied("payara");
        Artifacts.copy("fish.payara.extras:payara-micro:" + VERSION + ":jar", directory);
        var war = war(directory);
        var root = Files.createDirectories(directory.resolve("root"));
        var grid = Files.writeString(directory.resolve("grid.yaml"), GRID.formatted(new FreePorts().cluster()));
        var commands = Files.writeString(directory.resolve("commands.txt"), COMMANDS);
        int port = new FreePorts().cluster();
        var process = AutoDeployServer.java(
                directory,
                environment,
                "-Dhazelcast.config=" + grid,
                "-jar",
                "payara-micro-" + VERSION + ".jar",
                "--nocluster",
                "--disablephonehome",
                "--rootdir",
                root.toString(),
                "--prebootcommandfile",
                commands.toString(),
                "--port",
                Integer.toString(port));
        var server = new AutoDeployServer(process, war, root.resolve("autodeploy"), port, port);
        server.addApplication();
        return server;
    }

    @Override
    protected boolean hasOwnProvider() {
        return true;
    }
}
