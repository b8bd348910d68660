package io.concord.server.raft.stack;

import static org.awaitility.Awaitility.await;

import io.concord.core.command.CommandCodec;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.Format;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.Envelope;
import io.concord.raft.consensus.EnvelopeCodec;
import io.concord.raft.consensus.Message;
import io.concord.server.TestAuthority;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.ConcordRaft;
import io.concord.server.raft.ConsensusHeader;
import io.concord.server.raft.TestNodes;
import io.concord.server.raft.node.NodeCluster;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TpHeader;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.Util;

/**
 * A process that knows the addresses, the name, the id and the stack of a cluster, but may lack a valid certificate. It tries to
 * join as a new node and to write. Then it sends the members a write and a vote of a later term, bypassing all protocols except
 * the transport. It prints one line that begins with {@link #REPORT}, and ends when its input ends.
 */
final class StrangerProcess {
    static final String REPORT = "stranger: ";
    static final String JOINED = "joined";
    static final String NOT_JOINED = "did not join";
    static final String WROTE = "wrote";
    static final String NOT_WROTE = "could not write";

    /** The id of the node in this process. */
    static final String ID = "n4";

    /** The key that the process writes as a node. {@link #SLIPPED_IN} is the key that it writes past the protocols. */
    static final String WRITTEN = "stranger-wrote";

    static final String SLIPPED_IN = "stranger-slipped-in";

    /** How many terms the vote of this process is ahead of the cluster. */
    static final long TERMS_LATER = 1_000;

    /** The tag of a message that asks a member to put a command into the log. */
    private static final int SUBMIT = 1;

    private static final Duration SEARCH = Duration.ofSeconds(8);
    private static final long LIFE_SECONDS = 90;
    private static final String TRANSPORT =
            "<config xmlns=\"urn:org:jgroups\"><TCP bind_addr=\"${concord.bind-address}\""
                    + " bind_port=\"${concord.bind-port}\" port_range=\"0\" diag.enabled=\"false\"/></config>";

    /**
     * What the process knows about the cluster.
     *
     * @param ports those of the members, then that of its own node and that of its transport without protocols
     * @param certificates empty if it has none
     */
    record Knowledge(
            String directory, List<Integer> ports, String clusterId, long term, Optional<ClusterTls> certificates) {
        /** Returns the arguments for {@link #main}. */
        List<String> arguments() {
            var basic = Stream.of(
                    directory,
                    String.join(",", ports.stream().map(String::valueOf).toList()),
                    clusterId,
                    Long.toString(term));
            return Stream.concat(
                            basic,
                            certificates.stream()
                                    .flatMap(tls -> Stream.of(
                                            tls.own().toString(),
                                            tls.trusted().file().toString())))
                    .toList();
        }

        static Knowledge of(List<String> arguments) {
            return new Knowledge(
                    arguments.get(0),
                    Stream.of(arguments.get(1).split(",", -1))
                            .map(Integer::valueOf)
                            .toList(),
                    arguments.get(2),
                    Long.parseLong(arguments.get(3)),
                    arguments.size() == 4
                            ? Optional.empty()
                            : Optional.of(
                                    TestAuthority.certificates(Path.of(arguments.get(4)), Path.of(arguments.get(5)))));
        }

        List<Integer> memberPorts() {
            return ports.subList(0, ports.size() - 2);
        }

        /** Returns the configuration of the node. */
        NodeConfig config() {
            var config =
                    TestNodes.config(ID, ports.subList(0, ports.size() - 1), directory, TestNodes.STACK, certificates);
            return TestNodes.joining(config, config.raft().snapshotLogBytes());
        }

        /** Returns the configuration of the transport without protocols. */
        NodeConfig transportConfig() throws IOException {
            var stack = Files.writeString(config().dataDir().resolveSibling("transport.xml"), TRANSPORT);
            return TestNodes.config("n" + ports.size(), ports, directory, stack, certificates);
        }
    }

    private final Knowledge knowledge;

    private StrangerProcess(Knowledge knowledge) {
        this.knowledge = knowledge;
    }

    public static void main(String[] arguments) throws Exception {
        CompletableFuture.delayedExecutor(LIFE_SECONDS, TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(2));
        new StrangerProcess(Knowledge.of(List.of(arguments))).run();
        Runtime.getRuntime().halt(0);
    }

    private void run() throws Exception {
        try (var node = new RaftNode(knowledge.config(), Clock.systemUTC(), "test", RaftNode.Times.IGNORED);
                // Stays open to the end, because closing a connection may lose messages that are not delivered yet.
                var transport = ClusterChannel.open(knowledge.transportConfig())) {
            node.start();
            var joined = joins(node);
            var wrote = writes(node);
            slipIn(transport);
            System.out.println(REPORT + (joined ? JOINED : NOT_JOINED) + ", " + (wrote ? WROTE : NOT_WROTE));
            awaitEndOfInput();
        }
    }

    /** Returns whether the node sees other members, after waiting for a leader. */
    private static boolean joins(RaftNode node) {
        try {
            await().atMost(SEARCH).until(() -> node.cluster().status().leader().isPresent() && isSeen(node));
            return true;
        } catch (ConditionTimeoutException e) {
            return isSeen(node);
        }
    }

    private static boolean isSeen(RaftNode node) {
        return node.cluster().status().members().stream()
                .anyMatch(member -> member.reachable() && !member.id().equals(ID));
    }

    private static boolean writes(RaftNode node) {
        try {
            node.log()
                    .append(NodeCluster.command(WRITTEN, bytes("theirs")), Deadline.in(SEARCH))
                    .toCompletableFuture()
                    .join();
            return true;
        } catch (CompletionException e) {
            System.out.println("the write failed: " + e.getCause());
            return false;
        }
    }

    private void slipIn(JChannel transport) throws Exception {
        transport.connect("none");
        var members = knowledge.memberPorts();
        for (var i = 0; i < members.size(); i++) {
            send(transport, members.get(i), write());
            send(transport, members.get(i), vote("n" + (i + 1)));
        }
    }

    private static BytesMessage write() {
        var command = CommandCodec.encode(
                NodeCluster.command(SLIPPED_IN, bytes("theirs")), FormatVersions.CURRENT.newest(Format.COMMAND));
        var submit = new ByteWriter()
                .u8(FormatVersions.CURRENT.at(1, Format.PEER_MESSAGE))
                .u8(SUBMIT)
                .i64(1)
                .bytes(command);
        var message = new BytesMessage(null, submit.toByteArray());
        // Members know each other's messages by this flag.
        message.setFlag(org.jgroups.Message.Flag.NO_FC);
        return message;
    }

    /** Returns a vote in the name of another member, as if the leader had asked for it. */
    private BytesMessage vote(String to) {
        var envelope = new Envelope(
                UUID.fromString(knowledge.clusterId()),
                to.equals("n1") ? "n2" : "n1",
                UUID.randomUUID(),
                to,
                knowledge.term() + TERMS_LATER,
                new Message.Vote(Long.MAX_VALUE, Long.MAX_VALUE, true));
        var message = new BytesMessage(
                null, EnvelopeCodec.encode(envelope, FormatVersions.CURRENT.newest(Format.RAFT_MESSAGE)));
        message.putHeader(new ConcordRaft().getId(), new ConsensusHeader());
        return message;
    }

    /** Sends a message for all to one port, because the members' addresses in the group are not known. */
    private void send(JChannel channel, int port, BytesMessage message) throws Exception {
        var transport = (TCP) channel.getProtocolStack().getTransport();
        message.setSrc(channel.getAddress());
        message.putHeader(transport.getId(), new TpHeader(knowledge.directory()));
        var out = new ByteArrayDataOutputStream(512);
        Util.writeMessage(message, out, true);
        try {
            transport.sendUnicast(
                    new IpAddress(InetAddress.getLoopbackAddress(), port), out.buffer(), 0, out.position());
        } catch (IOException e) {
            System.out.println("port " + port + " hung up: " + e);
        }
    }

    private static void awaitEndOfInput() throws IOException {
        System.in.readAllBytes();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
