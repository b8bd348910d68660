package io.concord.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;

/** Open Liberty would keep running without a port that it cannot open. */
class ClientPortsTest {
    @Test
    void a_port_in_use_ends_the_process_with_an_exit_code_that_means_try_again() throws IOException {
        try (var busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            for (var used : new String[] {"concord.http.port", "concord.https.port"}) {
                var other = used.equals("concord.http.port") ? "concord.https.port" : "concord.http.port";

                var failure = catchThrowable(() -> ClientPorts.requireFree(
                        config(Map.of(used, Integer.toString(busy.getLocalPort()), other, "-1"))));

                assertThat(failure)
                        .hasMessageContaining("cannot listen at 127.0.0.1, port " + busy.getLocalPort())
                        .hasMessageContaining(used);
                assertThat(ProcessExit.status(failure)).isEqualTo(75);
            }
        }
    }

    @Test
    void free_and_disabled_ports_are_accepted() {
        // Port 0 is any free one.
        var free = Map.of("concord.http.port", "0", "concord.https.host", "*", "concord.https.port", "0");

        assertThatCode(() -> ClientPorts.requireFree(config(free))).doesNotThrowAnyException();
        assertThatCode(() ->
                        ClientPorts.requireFree(config(Map.of("concord.http.port", "-1", "concord.https.port", "-1"))))
                .doesNotThrowAnyException();
    }

    private static Config config(Map<String, String> settings) {
        return new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(settings, "test", 100))
                .build();
    }
}
