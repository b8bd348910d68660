package io.concord.server.raft.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.server.config.HostPort;
import io.concord.server.config.Member;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.TestNodes;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The channel of a node behind a published port. {@code SingleContainerIT} forms a cluster of such nodes. */
class AdvertisedAddressTest {
    @Test
    void the_channel_listens_at_its_own_address_and_names_the_advertised_one() {
        var config = config("127.0.0.1", "127.0.0.2");

        try (var channel = ClusterChannel.open(config)) {
            var transport = channel.getProtocolStack().getTransport();

            assertThat(HostPort.of(transport.getBindAddress(), transport.getBindPort()))
                    .hasToString("127.0.0.1:7800");
            assertThat(HostPort.of(transport.getExternalAddr(), transport.getExternalPort()))
                    .hasToString("127.0.0.2:17800");
            assertThat(DiscoveryElement.listedHosts(config)).isEqualTo("127.0.0.2[17800]");
        }
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, 127.0.0.2", "0.0.0.0, [::1]", "[::], [::1]"})
    void listening_at_all_addresses_needs_tls(String wildcard, String advertised) {
        assertThatThrownBy(() -> ClusterChannel.open(config(wildcard, advertised)))
                .hasMessageContaining("which other machines can reach, without TLS");
    }

    private static NodeConfig config(String own, String advertised) {
        return TestNodes.withSelf(
                TestNodes.config("n1", TestNodes.ports(1), "advertised-address-test"),
                new Member("n1", Optional.of(new HostPort(own, 7800)), Optional.of(new HostPort(advertised, 17800))));
    }
}
