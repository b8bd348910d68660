package io.concord.it;

import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Runs concord-cdi on WildFly, with MicroProfile Health added to its default configuration, which listens on loopback. */
@Tag("long")
@BesideSharedCluster
class WildFlyIT extends CdiContract {
    private static final String VERSION = "39.0.1.Final";
    private static final String HEALTH_EXTENSION =
            "<extension module='org.wildfly.extension.microprofile.health-smallrye'/>";
    private static final String HEALTH_SUBSYSTEM =
            "<subsystem xmlns='urn:wildfly:microprofile-health-smallrye:3.0' security-enabled='false'/>";

    @Override
    protected ApplicationServer start(Map<String, String> environment) throws IOException {
        var directory = Clusters.emptied("wildfly");
        Artifacts.unpack("org.wildfly:wildfly-dist:" + VERSION + ":tar.gz", directory);
        var war = war(directory);
        var home = directory.resolve("wildfly-" + VERSION);
        var configuration = home.resolve("standalone/configuration/standalone.xml");
        Files.writeString(
                configuration,
                Files.readString(configuration)
                        .replace("</extensions>", HEALTH_EXTENSION + "</extensions>")
                        .replace("</profile>", HEALTH_SUBSYSTEM + "</profile>"));
        var ports = new FreePorts();
        int port = ports.cluster();
        int managementPort = ports.cluster();
        var process = AutoDeployServer.java(
                directory,
                environment,
                "-jar",
                home.resolve("jboss-modules.jar").toString(),
                "-mp",
                home.resolve("modules").toString(),
                "org.jboss.as.standalone",
                "-Djboss.home.dir=" + home,
                "-Djboss.http.port=" + port,
                "-Djboss.https.port=" + ports.cluster(),
                "-Djboss.management.http.port=" + managementPort);
        var server = new AutoDeployServer(process, war, home.resolve("standalone/deployments"), port, managementPort);
        server.addApplication();
        return server;
    }

    /** WildFly has no MicroProfile Metrics. */
    @Override
    protected boolean hasMetrics() {
        return false;
    }
}
