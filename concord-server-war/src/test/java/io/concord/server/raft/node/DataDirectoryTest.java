package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.server.raft.TestNodes;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DataDirectoryTest {
    /** If all members created snapshots at the same time, all disks could fill up at the same time. */
    @Test
    void members_create_snapshots_at_different_sizes_of_the_log_up_to_the_configured_one() {
        var config = TestNodes.snapshotting(TestNodes.config("n1", List.of(7800), "data-directory-test"), 4_000_000);

        var sizes = LongStream.generate(() ->
                        DataDirectory.snapshotInterval(config, () -> 1L << 30).bytesAfter(1L << 30))
                .limit(20)
                .boxed()
                .toList();

        assertThat(sizes).allMatch(size -> 3_000_000 <= size && size <= 4_000_000);
        assertThat(sizes.stream().distinct()).hasSizeGreaterThan(10);
    }
}
