package io.concord.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.members.ScriptedNodes.Answer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StatusCommandTest {
    private static final String N1 = member("n1", true, true);

    private final ScriptedNodes nodes = new ScriptedNodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void the_exit_code_tells_whether_every_listed_member_is_reachable() {
        assertThat(status(member("n2", true, true), member("n3", false, true))).isZero();
        assertThat(status(member("n2", true, false))).isEqualTo(3);
    }

    @Test
    void readable_sizes_follow_the_columns_that_scripts_read() {
        var seen = ScriptedNodes.status("n1", "n1", N1).body();
        var sized = seen.replaceFirst("\\{", "{\"memoryBytes\":445,\"memoryBytesMax\":155713500,");

        nodes.concord("status", nodes.node("n1", List.of(new Answer(200, sized)), List.of()));

        assertThat(nodes.out.toString()).containsPattern("(?m) 445 of 155713500 +n1 +445 B of 148.5 MiB$");
    }

    /** Unreachable members are listed only if they are voters. */
    @Test
    void a_stopped_voter_that_lost_its_disk_counts_as_missing() {
        assertThat(status(member("n2", true, true), member("n3", false, false))).isEqualTo(3);
    }

    @Test
    void a_member_that_waits_for_its_vote_stops_the_maintenance() {
        var replaced = member("n3", false, true).replace("}", ",\"awaitsVote\":true}");

        assertThat(status(member("n2", true, true), replaced)).isEqualTo(3);
        assertThat(nodes.err.toString())
                .contains("'n3' lacks its earlier data and waits for its vote; stop no other member");
    }

    private int status(String second, String... others) {
        var members = new ArrayList<>(List.of(N1, second));
        members.addAll(List.of(others));
        var seen = ScriptedNodes.status("n1", "n1", members.toArray(String[]::new));
        var ok = new Answer(seen.status(), seen.body().replaceFirst("\\{", "{\"status\":\"ok\","));
        return nodes.concord("status", nodes.node("n1", List.of(ok), List.of()));
    }

    private static String member(String id, boolean voter, boolean reachable) {
        return "{\"id\":\"" + id + "\",\"address\":\"" + id + ":7800\",\"lagEntries\":0,\"voter\":" + voter
                + ",\"reachable\":" + reachable + "}";
    }
}
