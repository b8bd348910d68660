package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.layout.NodeLayout;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An operator's Open Liberty, made by {@code server create}, with the application {@code /shop} and nothing of Concord. */
final class OwnServer implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    /** Open Liberty has applied a changed configuration, or has found no change in it. */
    private static final Pattern CONFIGURED = Pattern.compile("CWWKG001[78]I");

    /** A thread with the name or the code of Concord or JGroups. */
    private static final Pattern OF_CONCORD =
            Pattern.compile("^\"[^\"]*(?i:concord|jgroups)|at (io\\.concord|org\\.jgroups)\\.");

    final NodeLayout node;
    final Path directory;
    final OperatorShell shell;

    private final String withoutConcord;
    private @Nullable Process process;

    /** @param userDirectory the server's {@code WLP_USER_DIR} */
    OwnServer(NodeLayout node, Path userDirectory, OperatorShell shell) throws IOException {
        this.node = node;
        this.directory = Files.createDirectories(userDirectory).resolve("servers/own");
        this.shell = shell.in(userDirectory);
        this.shell.run(List.of(
                "export WLP_USER_DIR='" + userDirectory + "' SERVER='" + directory + "'",
                "export JVM_ARGS='-Xmx384m -XX:TieredStopAtLevel=1'",
                server("create")));
        var shop = Files.createDirectories(directory.resolve("apps/shop.war"));
        Files.writeString(shop.resolve("index.html"), "open");
        withoutConcord = Files.readString(directory.resolve("server.xml"))
                .replaceFirst("<feature>.*</feature>", "<feature>servlet-6.1</feature>")
                .replace("\"9080\"", "\"" + node.httpPort() + "\" host=\"" + NodeLayout.HOST + "\"")
                .replace("\"9443\"", "\"" + node.httpsPort() + "\"")
                .replace("</server>", "<webApplication location=\"shop.war\" contextRoot=\"/shop\"/>\n</server>");
    }

    private static String server(String action) {
        return "'" + Clusters.libertyHome().resolve("bin/server") + "' " + action + " own";
    }

    /** Copies Concord into the server, and returns the lines for a cluster of one member with these further settings. */
    String installAlone(Map<String, String> more) throws IOException {
        shell.run(List.of(
                "cp '" + Clusters.libertyHome() + "/usr/servers/concord/apps/concord-server.war' \"$SERVER/apps/\"",
                "cp -R '" + Clusters.projectHome() + "/liberty-config/target/own-liberty/concord' \"$SERVER/\""));
        var settings = new HashMap<>(more);
        settings.putAll(Map.of(
                "concord.node.id",
                "n1",
                "concord.cluster.members",
                "n1=127.0.0.1:" + node.clusterPort(),
                "concord.cluster.bootstrap",
                "true",
                "concord.data.dir",
                directory.resolve("data").toString()));
        var lines = new StringBuilder("<include location='concord/concord.xml'/><mpMetrics authentication='false'/>");
        settings.forEach((name, value) -> lines.append("<variable name='%s' value='%s'/>".formatted(name, value)));
        return lines.toString();
    }

    /** Starts the server with these further lines in its {@code server.xml}. */
    void start(String lines) throws IOException {
        write(lines);
        process = shell.start(server("run"));
    }

    /** Replaces the further lines while the server runs, and waits until it has applied them. */
    void change(String lines) throws IOException {
        long before = CONFIGURED.matcher(log()).results().count();
        write(lines);
        await().atMost(Clusters.START_TIMEOUT)
                .until(() -> CONFIGURED.matcher(log()).results().count() > before);
    }

    private void write(String lines) throws IOException {
        var draft = Files.writeString(
                directory.resolve("server.new"), withoutConcord.replace("</server>", lines + "</server>"));
        Files.move(draft, directory.resolve("server.xml"), StandardCopyOption.ATOMIC_MOVE);
    }

    String log() throws IOException {
        return Files.readString(directory.resolve("logs/messages.log"));
    }

    /** Sends a request without a token. */
    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(node.endpoint() + path)));
    }

    HttpResponse<String> get(String path, String token) throws IOException, InterruptedException {
        return send(
                HttpRequest.newBuilder(URI.create(node.endpoint() + path)).header("Authorization", "Bearer " + token));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.timeout(Duration.ofSeconds(30)).build(), HttpResponse.BodyHandlers.ofString());
    }

    void awaitStatus(String path, int status) {
        await(node.id() + path)
                .atMost(Clusters.START_TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(get(path).statusCode()).isEqualTo(status));
    }

    /** Returns the stacks of the threads of Concord and JGroups. */
    List<String> threadsOfConcord() throws IOException {
        // The script of Open Liberty replaces itself with the JVM.
        var dump = shell.run(
                "\"$JAVA_HOME/bin/jcmd\" " + Objects.requireNonNull(process).pid() + " Thread.print");
        assertThat(dump).contains("Full thread dump");
        return Pattern.compile("\n\n")
                .splitAsStream(dump)
                .filter(OF_CONCORD.asPredicate())
                .toList();
    }

    @Override
    public void close() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
