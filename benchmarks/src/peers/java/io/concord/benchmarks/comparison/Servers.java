package io.concord.benchmarks.comparison;

import static io.concord.benchmarks.comparison.Machine.HOST;

import io.concord.benchmarks.comparison.Machine.Child;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Starts the servers of each product on the loopback interface, and waits until they are ready. */
final class Servers {
    static final int MEMBERS = 3;
    static final int CALL_TIMEOUT_MILLIS = 30_000;
    private static final String HEAP = "-Xmx1g";
    private static final int HTTPS_OFFSET = 363;
    private static final Pattern TOKEN = Pattern.compile("CONCORD_TOKEN=(\\S+)\\s");
    private static final Pattern COMMIT_INDEX = Pattern.compile("\"commitIndex\":\\s*(\\d+)");

    /** A cluster of Concord, and the settings of its clients. */
    record Secured(Cluster cluster, String token) {
        URI uri() {
            return URI.create("concord+http://" + cluster.addresses("") + "/");
        }

        Secured delayed(Machine machine, Duration roundTrip) throws IOException {
            return new Secured(cluster.delayed(machine, roundTrip), token);
        }

        Properties properties(String nearCache) {
            var properties = properties();
            properties.setProperty("concord.client.near-cache", nearCache);
            return properties;
        }

        Properties properties() {
            var properties = new Properties();
            properties.setProperty("concord.client.token", token);
            properties.setProperty("concord.client.timeout-millis", Integer.toString(CALL_TIMEOUT_MILLIS));
            properties.setProperty("concord.client.serial-filter", Catalogue.class.getPackageName() + ".*");
            return properties;
        }

        /** Returns the number of committed log entries. */
        long commits() {
            return cluster.ports().stream().mapToLong(this::commitIndex).max().orElseThrow();
        }

        private long commitIndex(int port) {
            try {
                var request =
                        URI.create(url(port) + "/v1/cluster/status").toURL().openConnection();
                request.setRequestProperty("Authorization", "Bearer " + token);
                try (var status = request.getInputStream()) {
                    var index = COMMIT_INDEX.matcher(new String(status.readAllBytes(), StandardCharsets.UTF_8));
                    return Long.parseLong(
                            index.results().findFirst().orElseThrow().group(1));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private final Machine machine;

    Servers(Machine machine) {
        this.machine = machine;
    }

    Secured concord() throws IOException, InterruptedException {
        var ports = machine.freePorts(MEMBERS, HTTPS_OFFSET);
        var command = new ProcessBuilder(
                "bin/concord",
                "dev",
                "--data=" + machine.path("concord"),
                "--http-port=" + ports.get(0),
                "--cluster-port=" + machine.freePorts(MEMBERS).get(0));
        command.environment().put("JVM_ARGS", "-XX:TieredStopAtLevel=4 " + HEAP);
        var dev = machine.start("concord", command);
        dev.await(() -> TOKEN.matcher(dev.output()).find());
        var token =
                TOKEN.matcher(dev.output()).results().findFirst().orElseThrow().group(1);
        return new Secured(new Cluster(ports, dev.process().children().toList()), token);
    }

    Cluster etcd() throws IOException, InterruptedException {
        var ports = machine.freePorts(MEMBERS);
        var peers = machine.freePorts(MEMBERS).stream().map(Servers::url).toList();
        var all = IntStream.range(0, MEMBERS)
                .mapToObj(i -> "etcd-" + i + "=" + peers.get(i))
                .collect(Collectors.joining(","));
        var members = new ArrayList<Child>();
        for (int i = 0; i < MEMBERS; i++) {
            var name = "etcd-" + i;
            var command = new ProcessBuilder(
                    "etcd",
                    "--name=" + name,
                    "--data-dir=" + machine.path(name),
                    "--listen-client-urls=" + url(ports.get(i)),
                    "--advertise-client-urls=" + url(ports.get(i)),
                    "--listen-peer-urls=" + peers.get(i),
                    "--initial-advertise-peer-urls=" + peers.get(i),
                    "--initial-cluster=" + all,
                    "--logger=zap",
                    "--log-level=error");
            members.add(machine.start(name, command));
        }
        return await(ports, members, i -> answers(ports.get(i), "GET /health HTTP/1.0\r\n\r\n", "200 OK"));
    }

    Cluster zooKeeper() throws IOException, InterruptedException {
        var ports = machine.freePorts(MEMBERS);
        var shared = new StringBuilder("""
                tickTime=500
                initLimit=20
                syncLimit=10
                maxClientCnxns=0
                admin.enableServer=false
                """);
        for (int i = 0; i < MEMBERS; i++) {
            var peer = machine.freePorts(2);
            shared.append(
                    "server.%s=%s:%s:%s;%s:%s\n".formatted(i + 1, HOST, peer.get(0), peer.get(1), HOST, ports.get(i)));
        }
        var members = new ArrayList<Child>();
        for (int id = 1; id <= MEMBERS; id++) {
            var data = Files.createDirectory(machine.path("zookeeper-" + id));
            Files.writeString(data.resolve("myid"), Integer.toString(id));
            var settings = Files.writeString(data.resolve("zoo.cfg"), shared + "dataDir=" + data);
            members.add(machine.start("zookeeper-" + id, java(QuorumPeerMain.class, settings)));
        }
        return await(ports, members, i -> answers(ports.get(i), "srvr", "Mode:"));
    }

    Cluster redis() throws IOException, InterruptedException {
        var ports = machine.freePorts(1);
        var command = new ProcessBuilder(
                "redis-server", "--bind", HOST, "--port", ports.get(0).toString(), "--save", "");
        var server = machine.start("redis", command.directory(machine.path("").toFile()));
        return await(ports, List.of(server), i -> answers(ports.get(i), "PING\r\nQUIT\r\n", "PONG"));
    }

    /** Starts a primary and two replicas, which sync each write. */
    Cluster durableRedis() throws IOException, InterruptedException {
        var ports = machine.freePorts(MEMBERS);
        var members = new ArrayList<Child>();
        for (var port : ports) {
            var name = "redis-" + port;
            var command = new ProcessBuilder("redis-server", "--bind", HOST, "--port", port.toString(), "--save", "");
            command.command().addAll(List.of("--appendonly", "yes", "--appendfsync", "always"));
            if (!members.isEmpty()) {
                command.command()
                        .addAll(List.of("--replicaof", HOST, ports.get(0).toString()));
            }
            members.add(machine.start(
                    name,
                    command.directory(Files.createDirectory(machine.path(name)).toFile())));
        }
        return await(
                ports,
                members,
                i -> i == 0 || answers(ports.get(i), "INFO replication\r\nQUIT\r\n", "master_link_status:up"));
    }

    Cluster hazelcast() throws IOException, InterruptedException {
        var ports = machine.freePorts(MEMBERS);
        var members = new ArrayList<Child>();
        for (var port : ports) {
            members.add(machine.start("hazelcast-" + port, java(HazelcastMember.class, port, ports.get(0))));
        }
        return await(ports, members, i -> members.get(i).output().contains(HazelcastMember.READY));
    }

    static String url(int port) {
        return "http://" + HOST + ":" + port;
    }

    private static ProcessBuilder java(Class<?> main, Object... arguments) {
        var command = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                HEAP,
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
        Stream.of(arguments).map(Object::toString).forEach(command.command()::add);
        return command;
    }

    private static Cluster await(List<Integer> ports, List<Child> members, IntPredicate ready)
            throws InterruptedException {
        for (var member : members) {
            member.await(() -> ready.test(members.indexOf(member)));
        }
        return new Cluster(
                ports,
                members.stream().map(member -> member.process().toHandle()).toList());
    }

    static boolean answers(int port, String request, String expected) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(1_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains(expected);
        } catch (IOException e) {
            return false;
        }
    }
}
