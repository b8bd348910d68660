package io.concord.cli.members;

import static io.concord.cli.members.ScriptedNodes.CONFLICT;
import static io.concord.cli.members.ScriptedNodes.DONE;
import static io.concord.cli.members.ScriptedNodes.NOT_LEADING;
import static io.concord.cli.members.ScriptedNodes.TIMEOUT;
import static io.concord.cli.members.ScriptedNodes.status;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Finishes an upgrade, which cannot be undone, while answers fail. */
class UpgradeFinishTest {
    private final ScriptedNodes nodes = new ScriptedNodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void finish_succeeds_even_if_the_leader_cannot_report_the_new_level() {
        var node = nodes.node("n1", List.of(status("n1", "n1"), NOT_LEADING), List.of(DONE));
        var other = nodes.node("n1", List.of(status("n1", "n1"), NOT_LEADING), List.of(DONE));

        assertThat(nodes.concord("upgrade finish", node))
                .as(nodes.err.toString())
                .isZero();
        assertThat(nodes.concord("upgrade finish --output json", other))
                .as(nodes.err.toString())
                .isZero();

        assertThat(nodes.out.toString().lines()).containsExactly("the upgrade is finished", "{}");
    }

    /** The cluster would refuse a second request because the first one has worked. */
    @Test
    void finish_with_an_unknown_outcome_is_not_repeated() {
        var node = nodes.node("n1", List.of(status("n1", "n1")), List.of(TIMEOUT, CONFLICT));

        assertThat(nodes.concord("upgrade finish", node)).isEqualTo(6);

        assertThat(nodes.err.toString()).contains("the request may have been carried out");
    }
}
