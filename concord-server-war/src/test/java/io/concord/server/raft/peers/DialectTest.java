package io.concord.server.raft.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.server.raft.requests.Releases;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

/** Members write messages in versions that every recipient can read. */
class DialectTest {
    private int level = 1;
    private final Dialect dialect = new Dialect(Releases.NEW.versions(), () -> level);

    @Test
    void an_address_of_an_earlier_release_does_not_announce_counted_views() {
        var earlier = ExtendedUUID.randomUUID().put("format".getBytes(StandardCharsets.US_ASCII), new byte[] {0, 8});

        assertThat(Dialect.countsOpenViews(earlier)).isFalse();
        assertThat(Dialect.countsOpenViews(Dialect.address(8))).isTrue();
    }

    @Test
    void a_newer_member_is_addressed_at_the_level_of_the_cluster() {
        assertThat(dialect.levelFor(Dialect.address(2))).isEqualTo(1);

        level = 2;

        assertThat(dialect.levelFor(Dialect.address(2))).isEqualTo(2);
        assertThat(dialect.levelFor(Dialect.address(3))).isEqualTo(2);
    }

    @Test
    void a_member_below_the_level_of_the_cluster_is_addressed_at_its_own_level() {
        level = 2;

        assertThat(dialect.levelFor(Dialect.address(1))).isEqualTo(1);
    }

    @Test
    void a_message_to_all_uses_the_lowest_level_of_its_recipients() {
        level = 2;

        assertThat(dialect.levelFor(List.of(Dialect.address(2), Dialect.address(1))))
                .isEqualTo(1);
        assertThat(dialect.levelFor(List.of(Dialect.address(2)))).isEqualTo(2);
    }

    @Test
    void an_address_contains_the_level_that_was_put_into_it() {
        assertThat(Dialect.announcedBy(Dialect.address(1))).isEqualTo(1);
        assertThat(Dialect.announcedBy(Dialect.address(0xFFFF))).isEqualTo(0xFFFF);
    }

    @Test
    void an_address_without_a_level_means_the_first_level() {
        assertThat(Dialect.announcedBy(ExtendedUUID.randomUUID())).isEqualTo(1);
        assertThat(Dialect.announcedBy(UUID.randomUUID())).isEqualTo(1);
    }

    @Test
    void an_address_with_an_unreadable_level_means_the_first_level() {
        var cut = ExtendedUUID.randomUUID().put("format".getBytes(StandardCharsets.US_ASCII), new byte[] {1});

        assertThat(Dialect.announcedBy(cut)).isEqualTo(1);
    }

    @Test
    void a_level_below_the_first_means_the_first_level() {
        assertThat(Dialect.announcedBy(Dialect.address(0))).isEqualTo(1);
    }
}
