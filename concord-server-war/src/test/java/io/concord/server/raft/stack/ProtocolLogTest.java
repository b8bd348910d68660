package io.concord.server.raft.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.server.raft.MemberTcp;
import io.concord.server.raft.TestNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javax.net.ssl.SSLHandshakeException;
import org.jgroups.BytesMessage;
import org.jgroups.logging.LogFactory;
import org.jgroups.protocols.TCP;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProtocolLogTest {
    private final Logger logger = Logger.getLogger(MemberTcp.class.getName());
    private final Queue<LogRecord> records = new ConcurrentLinkedQueue<>();

    @BeforeEach
    void listen() {
        logger.setLevel(Level.FINE);
        logger.setFilter(line -> !records.add(line));
    }

    @AfterEach
    void stopListening() {
        logger.setLevel(null);
        logger.setFilter(null);
    }

    @Test
    void messages_to_a_member_that_is_gone_and_repeated_failed_connections_are_no_warnings() throws Exception {
        var ports = TestNodes.ports(1);
        var config = TestNodes.config("n1", ports, "protocol-log");
        try (var channel = ClusterChannel.open(config)) {
            ClusterChannel.connect(channel, config);

            channel.send(new BytesMessage(UUID.randomUUID(), new byte[1]));
            for (var i = 0; i < 3; i++) {
                try (var socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(0))) {
                    socket.getOutputStream().write("hello".getBytes(StandardCharsets.UTF_8));
                }
            }

            await().until(() -> !levels("no physical address").isEmpty()
                    && levels("failed accepting").size() == 3);
        }

        assertThat(levels("no physical address")).containsOnly(Level.FINE);
        assertThat(levels("failed accepting")).containsExactly(Level.WARNING, Level.FINE, Level.FINE);
    }

    @Test
    void a_closed_connection_is_no_warning_but_a_refused_certificate_is() {
        var log = new ProtocolLog(MemberTcp.class);

        log.warn("failed handling message", new IOException("Stream closed"));
        log.warn("failed handling message", new SSLHandshakeException("Received fatal alert: bad_certificate"));

        assertThat(levels("failed handling")).containsExactly(Level.FINE, Level.WARNING);
    }

    @Test
    void the_protocols_of_other_applications_keep_their_log() {
        try (var channel = ClusterChannel.open(TestNodes.config("n1", TestNodes.ports(1), "protocol-log"))) {
            assertThat(channel.getProtocolStack().getTransport().getLog()).isInstanceOf(ProtocolLog.class);
            assertThat(new TCP().getLog()).isNotInstanceOf(ProtocolLog.class);
            assertThat(LogFactory.getCustomLogFactory()).isNull();
        }
    }

    private List<Level> levels(String text) {
        return records.stream()
                .filter(line -> line.getMessage().contains(text))
                .map(LogRecord::getLevel)
                .toList();
    }
}
