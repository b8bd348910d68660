package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces machines as the upgrade of a node pool does: it looks only at readiness, and gives no command. */
@Tag("long")
class NewDisksIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final String RUN = "new-disks";

    @Test
    void all_disks_are_replaced_in_turn_under_load_and_no_write_is_lost() throws IOException {
        var layout = new ClusterLayout(
                RUN, new FreePorts().nodes(ALL.size()), Clusters.emptied(RUN), Clusters.libertyHome());
        try (var cluster = new LocalCluster(layout, Clusters.OPTIONS)) {
            cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
            try (var writes = AckedWrites.start(cluster, RUN, ALL)) {
                for (var id : ALL) {
                    cluster.kill(id);
                    Clusters.delete(cluster.files(id).data());
                    // These writes need the vote of the member that was replaced before.
                    var before = writes.count();
                    await().atMost(Clusters.START_TIMEOUT).until(() -> writes.count() > before + 100);
                    cluster.start(id);
                    cluster.awaitReady(id, Clusters.START_TIMEOUT);
                }
                var acknowledged = writes.finish();

                for (var id : ALL) {
                    WrittenOnce.require(cluster, id, RUN, acknowledged);
                }
            }
            assertThatOldScriptsSucceed(cluster);
        }
    }

    private static void assertThatOldScriptsSucceed(LocalCluster cluster) throws IOException {
        var shell = Shell.of(cluster, TokenGroup.ADMIN, cluster.endpoints());
        for (var id : ALL) {
            var replaced = shell.concord("member", "replace", id);
            assertThat(replaced.exitCode()).as(replaced.err()).isZero();
        }
        assertThat(shell.concord("status").exitCode()).isZero();
    }
}
