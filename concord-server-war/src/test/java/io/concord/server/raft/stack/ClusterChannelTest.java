package io.concord.server.raft.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.server.config.HostPort;
import io.concord.server.raft.NodeStartException;
import io.concord.server.raft.TestNodes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address at which a node listens for its peers. */
class ClusterChannelTest {
    @ParameterizedTest
    @CsvSource({"::1, [::1]", "127.0.0.1, 127.0.0.1", "127.0.0.1, localhost"})
    void the_configured_address_is_accepted(String bound, String configured) {
        assertThatCode(() -> require(bound, configured)).doesNotThrowAnyException();
    }

    /** Without IPv6 in Java, JGroups took the first remaining address, which other machines could reach. */
    @Test
    void a_node_does_not_start_on_another_address_than_the_configured_one() {
        assertThatThrownBy(() -> require("10.0.0.1", "[::1]"))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContainingAll("[::1]:7800", "10.0.0.1", "preferIPv4Stack");
    }

    @Test
    void an_address_that_the_machine_has_lost_is_blamed_on_its_setting() {
        var config = TestNodes.on("203.0.113.77", TestNodes.config("n1", List.of(7800), "lost-address"));

        assertThatThrownBy(() -> ClusterChannel.open(config))
                .isInstanceOfSatisfying(
                        NodeStartException.class,
                        e -> assertThat(e.isTemporary()).isTrue())
                .hasMessageContainingAll("203.0.113.77:7800", "CONCORD_CLUSTER_MEMBERS")
                .hasMessageNotContaining("JGroups");
    }

    private static void require(String bound, String configured) throws UnknownHostException {
        ClusterChannel.requireAddress(InetAddress.getAllByName(bound)[0], new HostPort(configured, 7800));
    }
}
