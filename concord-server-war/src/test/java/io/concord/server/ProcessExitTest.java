package io.concord.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.concord.server.config.InvalidConfigurationException;
import io.concord.server.config.NodeConfig;
import io.concord.server.config.TestSettings;
import io.concord.server.raft.NodeStartException;
import io.concord.server.raft.TestNodes;
import io.concord.server.raft.node.RaftNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exit status of a node that cannot start. systemd uses it to decide whether to restart the process. */
class ProcessExitTest {
    private static final String SHIPPED = "SHIPPED";
    private static final String UNSAFE = SHIPPED + "<raft.CLIENT/></config>";

    @Test
    void a_wrong_configuration_exits_with_78_and_any_other_failure_with_75() {
        assertThat(ProcessExit.status(new InvalidConfigurationException(List.of("wrong"))))
                .isEqualTo(78);
        assertThat(ProcessExit.status(new UncheckedIOException(new IOException("disk full"))))
                .isEqualTo(75);
    }

    /** Happens after a power cut if the name server starts last. */
    @Test
    void an_unknown_host_exits_with_75_unless_the_configuration_has_another_problem() {
        var settings = new TestSettings(Path.of("target/failed-start-test").toAbsolutePath());
        settings.properties()
                .putAll(Map.of(
                        "concord.node.id", "n1",
                        "concord.cluster.members", "n1=no-such-host.invalid:7800",
                        "concord.auth.enabled", "false"));
        assertThat(status(settings)).isEqualTo(75);

        settings.properties().put("concord.limits.value-bytes-max", "1MiB");
        assertThat(status(settings)).isEqualTo(78);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<config", "<config><NO_SUCH_PROTOCOL/></config>", "<config><TCP/></config>", UNSAFE})
    void a_jgroups_stack_that_cannot_be_used_exits_with_78(String stack, @TempDir Path directory) throws IOException {
        var text = stack.replace(SHIPPED, Files.readString(TestNodes.STACK).replace("</config>", ""));

        assertThat(status(on("127.0.0.1", Files.writeString(directory.resolve("stack.xml"), text))))
                .isEqualTo(78);
    }

    /** Happens after a power cut if the network of the machine is up last. */
    @Test
    void an_address_that_this_machine_lacks_exits_with_75() {
        assertThat(status(on("192.0.2.1", TestNodes.STACK))).isEqualTo(75);
    }

    private static NodeConfig on(String host, Path stack) {
        return TestNodes.on(
                host, TestNodes.config("n1", TestNodes.ports(1), "failed-start-test", stack, Optional.empty()));
    }

    private static int status(NodeConfig config) {
        return ProcessExit.status(catchThrowableOfType(
                NodeStartException.class,
                () -> new RaftNode(config, Clock.systemUTC(), "test", RaftNode.Times.IGNORED)));
    }

    private static int status(TestSettings settings) {
        var refused = catchThrowableOfType(InvalidConfigurationException.class, settings::read);
        assertThat(refused.problems()).isNotEmpty();
        return ProcessExit.status(refused);
    }
}
