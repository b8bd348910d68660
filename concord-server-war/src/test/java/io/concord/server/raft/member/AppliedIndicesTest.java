package io.concord.server.raft.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Reads wait until this node has applied what they must see. */
class AppliedIndicesTest {
    private final AppliedIndices indices = new AppliedIndices(Runnable::run);

    @Test
    void an_applied_index_needs_no_wait() {
        indices.advance(5);

        assertThat(indices.await(5)).isCompleted();
    }

    @Test
    void a_wait_ends_when_its_index_is_applied_and_not_before() {
        var five = indices.await(5);
        var six = indices.await(6);
        var fiveToo = indices.await(5);

        indices.advance(5);

        assertThat(five).isCompleted();
        assertThat(fiveToo).isCompleted();
        assertThat(six).isNotDone();
    }

    @Test
    void a_cancelled_wait_does_not_end_other_waits_for_the_same_index() {
        var impatient = indices.await(5);
        var patient = indices.await(5);

        impatient.cancel(false);

        assertThat(patient).isNotDone();
        assertThat(indices.waiting()).isEqualTo(1);
    }

    @Test
    void each_wait_completes_only_once_when_indices_advance_quickly() {
        var handedOver = new ArrayList<Runnable>();
        var slow = new AppliedIndices(handedOver::add);
        slow.await(1);

        slow.advance(1);
        slow.advance(2);

        assertThat(handedOver).hasSize(1);
    }
}
