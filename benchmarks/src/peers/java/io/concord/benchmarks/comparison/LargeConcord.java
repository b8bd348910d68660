package io.concord.benchmarks.comparison;

import io.concord.client.Codec;
import io.concord.client.Concord;
import io.concord.client.Entries;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A member of Concord in Open Liberty, started by the script of the release archive. */
final class LargeConcord extends LargeServer {
    /** The settings that a member keeps from one start to the next. */
    private record Member(String id, int port, String members, int heapMegabytes) {}

    private final Member member;
    private final List<Concord> clients = new ArrayList<>();

    private LargeConcord(Machine machine, Member member, boolean founding) throws IOException {
        super(machine, member.id(), command(machine, member, founding));
        this.member = member;
    }

    static LargeConcord single(Machine machine, int heapMegabytes) throws IOException, InterruptedException {
        return cluster(machine, 1, heapMegabytes).get(0);
    }

    static List<LargeConcord> cluster(Machine machine, int size, int heapMegabytes)
            throws IOException, InterruptedException {
        var ports = machine.freePorts(2 * size);
        var members = IntStream.range(0, size)
                .mapToObj(i -> "n" + (i + 1) + "=" + Machine.HOST + ":" + ports.get(size + i))
                .collect(Collectors.joining(","));
        var servers = new ArrayList<LargeConcord>();
        for (int i = 0; i < size; i++) {
            servers.add(
                    new LargeConcord(machine, new Member("n" + (i + 1), ports.get(i), members, heapMegabytes), true));
        }
        for (var server : servers) {
            server.awaitReady();
        }
        return servers;
    }

    private static ProcessBuilder command(Machine machine, Member member, boolean founding) throws IOException {
        var logs = Files.createDirectories(machine.keptLogs().resolve(member.id()));
        var output = machine.path(member.id() + "-output");
        var command = withoutSettings("deploy/concord-server");
        var variables = command.environment();
        variables.put(
                "WLP_HOME",
                Path.of("liberty-config/.liberty/wlp").toAbsolutePath().toString());
        variables.put("WLP_OUTPUT_DIR", output.toString());
        variables.put("LOG_DIR", logs.toString());
        variables.put("CONCORD_LOG_CONSOLE_FORMAT", "simple");
        variables.put("CONCORD_DATA_DIR", machine.path(member.id()).toString());
        variables.put("CONCORD_NODE_ID", member.id());
        variables.put("CONCORD_CLUSTER_MEMBERS", member.members());
        variables.put("CONCORD_CLUSTER_BOOTSTRAP", Boolean.toString(founding));
        variables.put("CONCORD_AUTH_ENABLED", "false");
        variables.put("CONCORD_HTTP_PORT", Integer.toString(member.port()));
        variables.put("CONCORD_HTTPS_PORT", "-1");
        var options = System.getProperty("benchmark.jvm-options", "");
        variables.put(
                "JVM_ARGS",
                "-Xmx%sm '-Xlog:gc:%s/gc-%%t.log:time' %s".formatted(member.heapMegabytes(), logs, options));
        return command;
    }

    /** The user's shell may have the settings of another cluster. */
    private static ProcessBuilder withoutSettings(String program) {
        var command = new ProcessBuilder(program);
        command.environment().keySet().removeIf(name -> name.startsWith("CONCORD_"));
        return command;
    }

    /** Starts a killed member again, and does not wait for it. */
    LargeConcord restart() throws IOException {
        return new LargeConcord(machine, member, false);
    }

    void awaitReady() throws InterruptedException {
        child.await(TIMEOUT, () -> Servers.answers(member.port(), "GET /health/ready HTTP/1.0\r\n\r\n", "200 OK"));
    }

    Entries<byte[]> connect() {
        return connect(List.of(this), "default");
    }

    /** Returns a new client of some members, which is closed when this member is killed. */
    Entries<byte[]> connect(List<LargeConcord> members, String namespace) {
        var client = Concord.builder()
                .endpoints(members.stream().map(LargeConcord::url).collect(Collectors.joining(",")))
                .timeout(Duration.ofMinutes(1))
                .connect();
        clients.add(client);
        return client.namespace(namespace).as(Codec.BYTES);
    }

    @Override
    Dataset.Writer writer() {
        return connect()::putAsync;
    }

    @Override
    Dataset.Writer becomeCache() throws IOException, InterruptedException {
        connect().deleteAll("");
        concord("namespace", "create", "cache");
        concord("namespace", "update", "cache", "--evictable", "true");
        return connect(List.of(this), "cache")::putAsync;
    }

    @Override
    long entries() {
        return (long) metric("concord_store_entries");
    }

    @Override
    double countedBytes() {
        return metric("concord_store_evictable_bytes");
    }

    @Override
    double liveBytes() throws IOException, InterruptedException {
        var jcmd = System.getProperty("java.home") + "/bin/jcmd";
        // The histogram counts the objects that are left after a full collection.
        return figure(run(new ProcessBuilder(jcmd, Long.toString(usage.pid()), "GC.class_histogram")), "Total");
    }

    @Override
    String lastSnapshot() {
        return newestSnapshot().getName();
    }

    /** Returns a file that does not exist if there is no snapshot. */
    File newestSnapshot() {
        return snapshotFiles()
                .filter(file -> !isTemporary(file))
                .max(File::compareTo)
                .orElse(data.resolve("none").toFile());
    }

    @Override
    boolean isWritingSnapshot() {
        return snapshotFiles().anyMatch(LargeConcord::isTemporary);
    }

    private Stream<File> snapshotFiles() {
        return ProcessUsage.list(data.resolve("raft").toFile())
                .filter(file -> file.getName().startsWith("snapshot"));
    }

    private static boolean isTemporary(File file) {
        return file.getName().endsWith(".tmp");
    }

    @Override
    void snapshot() throws IOException, InterruptedException {
        concord("snapshot");
    }

    @Override
    double backgroundSeconds() {
        return usage.threadSeconds("concord-backgro");
    }

    @Override
    void backUp(Path file) throws IOException, InterruptedException {
        concord("backup", "create", "--file", file.toString());
    }

    @Override
    void kill() throws InterruptedException {
        clients.forEach(Concord::close);
        super.kill();
    }

    void concord(String... arguments) throws IOException, InterruptedException {
        var command = withoutSettings("bin/concord");
        command.command().addAll(List.of(arguments));
        command.environment().put("CONCORD_ENDPOINTS", url());
        run(command);
    }

    boolean hasRole(String role) {
        return metric("concord_raft_role\\{.*role=\"" + role) > 0;
    }

    double metric(String pattern) {
        try (var metrics = URI.create(url() + "/metrics").toURL().openStream()) {
            return figure(new String(metrics.readAllBytes(), StandardCharsets.UTF_8), pattern);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String url() {
        return Servers.url(member.port());
    }
}
