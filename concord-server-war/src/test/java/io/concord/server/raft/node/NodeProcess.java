package io.concord.server.raft.node;

import io.concord.core.format.FormatVersions;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.state.KeyspaceView;
import io.concord.raft.storage.FakeDisk;
import io.concord.server.TestAuthority;
import io.concord.server.TestWrites;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.config.ConfigReader;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.TestNodes;
import io.concord.server.service.Deadline;
import io.concord.server.service.RequestFailure;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A process with one node, started by {@link ChildNode}. Each line of its input is a request: a number and a command. Each line
 * of its output is an answer: the number, {@link #DONE} or {@link #FAILED}, and a text. Answers come in any order. The process
 * ends when its input ends.
 */
final class NodeProcess {
    static final String DONE = "done";
    static final String FAILED = "failed";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The disk of the node. */
    enum DiskKind {
        REAL,
        /** Claims to sync, but keeps everything in the memory of the process. */
        FORGETFUL
    }

    private final RaftNode node;
    private final PrintStream output;

    private NodeProcess(RaftNode node, PrintStream output) {
        this.node = node;
        this.output = output;
    }

    /** Returns the arguments for {@link #main}. */
    static List<String> arguments(String id, List<Integer> ports, String directory, DiskKind disk) {
        return List.of(
                id, ports.stream().map(String::valueOf).collect(Collectors.joining(",")), directory, disk.name());
    }

    /** Returns further arguments, for a node with TLS. */
    static List<String> arguments(ClusterTls tls) {
        return List.of(tls.own().toString(), tls.trusted().file().toString());
    }

    public static void main(String[] arguments) throws IOException {
        var output = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        // JGroups prints to System.out, which must contain only answers.
        System.setOut(System.err);
        var node = arguments[0].contains("=")
                ? node(configured(arguments), DiskKind.REAL)
                : node(onLoopback(arguments), DiskKind.valueOf(arguments[3]));
        node.start();
        new NodeProcess(node, output).serve();
        Runtime.getRuntime().halt(0);
    }

    /** Reads arguments that are an operator's settings, each as {@code key=value}. */
    private static NodeConfig configured(String[] arguments) {
        return ConfigReader.readEmbedded(Stream.of(arguments)
                .map(argument -> argument.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    private static NodeConfig onLoopback(String[] arguments) {
        var ports = Stream.of(arguments[1].split(",", -1)).map(Integer::valueOf).toList();
        var tls = arguments.length > 4
                ? Optional.of(TestAuthority.certificates(Path.of(arguments[4]), Path.of(arguments[5])))
                : Optional.<ClusterTls>empty();
        return TestNodes.config(arguments[0], ports, arguments[2], TestNodes.STACK, tls);
    }

    private static RaftNode node(NodeConfig config, DiskKind disk) {
        return switch (disk) {
            case REAL -> new RaftNode(config, Clock.systemUTC(), "test", RaftNode.Times.IGNORED);
            case FORGETFUL ->
                new RaftNode(
                        config,
                        DataDirectory.open(config, new FakeDisk(), FormatVersions.CURRENT, nanos -> {}),
                        Clock.systemUTC(),
                        "test",
                        RaftNode.Times.IGNORED);
        };
    }

    private void serve() throws IOException {
        var requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var line = requests.readLine(); line != null; line = requests.readLine()) {
            var words = List.of(line.split(" ", -1));
            answer(words.subList(1, words.size()))
                    .whenComplete((text, failure) -> output.println(words.get(0) + " "
                            + (failure == null ? DONE + " " + text : FAILED + " " + reason(failure))));
        }
    }

    private CompletionStage<String> answer(List<String> command) {
        return switch (command.get(0)) {
            case "put" ->
                node.log()
                        .append(
                                TestWrites.put(command.get(1), command.get(2), String.join("-", command)),
                                Deadline.in(TIMEOUT))
                        .thenApply(reply -> "");
            case "get" ->
                node.log().linearizableView(Deadline.in(TIMEOUT)).thenApply(view -> value(view, command.get(1)));
            case "copy" -> CompletableFuture.completedFuture(entries(node.log().localView()));
            case "history" ->
                CompletableFuture.completedFuture(changedKeys(node.log().localView()));
            case "leader" ->
                CompletableFuture.completedFuture(
                        node.cluster().status().leader().orElse(""));
            case "members" ->
                CompletableFuture.completedFuture(node.cluster().status().members().stream()
                        .map(member -> member.id())
                        .sorted()
                        .collect(Collectors.joining(",")));
            case "role" -> CompletableFuture.completedFuture(NodeCluster.role(node));
            case "promote" ->
                node.control().promote(command.get(1), Deadline.in(TIMEOUT)).thenApply(done -> "");
            case "close" -> {
                node.close();
                yield CompletableFuture.completedFuture("");
            }
            default -> CompletableFuture.failedFuture(new IllegalArgumentException("no command: " + command));
        };
    }

    private static String value(KeyspaceView view, String key) {
        return view.get(Namespace.DEFAULT, new Key(key)).map(NodeProcess::value).orElse("");
    }

    private static String entries(KeyspaceView view) {
        return StreamSupport.stream(view.range(Namespace.DEFAULT, KeyRange.ALL).spliterator(), false)
                .map(entry -> entry.key().text() + "=" + value(entry))
                .collect(Collectors.joining(" "));
    }

    private static String changedKeys(KeyspaceView view) {
        return view.historyView()
                .changesUpTo(view.revision())
                .map(change -> change.name().key().text())
                .collect(Collectors.joining(" "));
    }

    private static String value(Entry entry) {
        return new String(entry.value().toByteArray(), StandardCharsets.UTF_8);
    }

    private static String reason(Throwable failure) {
        var cause = RequestFailure.causeOf(failure);
        return cause instanceof RequestFailure known
                ? known.code().code() + ": " + known.getMessage()
                : cause.toString();
    }
}
