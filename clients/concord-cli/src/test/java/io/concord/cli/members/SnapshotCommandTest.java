package io.concord.cli.members;

import static io.concord.cli.members.ScriptedNodes.FORBIDDEN;
import static io.concord.cli.members.ScriptedNodes.TIMEOUT;
import static io.concord.cli.members.ScriptedNodes.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import io.concord.cli.members.ScriptedNodes.Answer;
import io.concord.cli.remote.FakeEndpoints;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SnapshotCommandTest {
    private final ScriptedNodes nodes = new ScriptedNodes();
    private final String closed = FakeEndpoints.closedPort().toString();
    private final String good = node(new Answer(200, "{\"index\":12}"));

    @RegisterExtension
    final Shell shell = new Shell();

    private String node(Answer answer) {
        return nodes.node("n1", List.of(status("n1", "n1")), List.of(answer));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void other_nodes_write_a_snapshot_although_one_fails() {
        assertThat(nodes.concord("snapshot --timeout 1s", closed, good)).isEqualTo(3);

        assertThat(nodes.out).hasToString(good + ": snapshot up to index 12 of the log" + System.lineSeparator());
        assertThat(nodes.err.toString()).contains(closed + " did not write a snapshot: ");
    }

    @Test
    void json_output_names_the_node() {
        assertThat(shell.concord("snapshot --output json"))
                .as(shell.err.toString())
                .isZero();

        var index = shell.tap().last().answerJson().getInt("index");
        assertThat(shell.out)
                .hasToString("{\"index\":" + index + ",\"endpoint\":\""
                        + shell.tap().endpoint() + "\"}" + System.lineSeparator());
    }

    @Test
    void the_exit_code_is_that_of_all_nodes_if_they_fail_alike() {
        assertThat(nodes.concord("snapshot --timeout 1s", closed)).isEqualTo(5);
        assertThat(nodes.concord("snapshot", node(FORBIDDEN), node(FORBIDDEN))).isEqualTo(4);
    }

    @Test
    void a_snapshot_with_an_unknown_outcome_is_not_requested_again() {
        assertThat(nodes.concord("snapshot", node(TIMEOUT))).isEqualTo(6);

        assertThat(nodes.asked("POST")).isEqualTo("n1 POST /v1/cluster/snapshot");
        assertThat(nodes.err.toString()).contains("not agreed yet");
    }
}
