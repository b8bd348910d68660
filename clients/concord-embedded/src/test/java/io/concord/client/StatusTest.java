package io.concord.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.concord.embedded.EmbeddedConcord;
import io.concord.telemetry.ClusterStatus;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class StatusTest {
    @AutoClose
    private static final EmbeddedConcord STORE = EmbeddedConcord.start();

    @AutoClose
    private final Concord concord = STORE.connect();

    @Test
    void the_status_names_the_leader_and_the_members() {
        var status = concord.status();

        assertThat(status.leader()).contains(status.node());
        assertThat(concord.members())
                .isEqualTo(status.members())
                .extracting(ClusterStatus.Member::id)
                .containsExactly(status.node());
    }

    @Test
    void a_wrong_token_is_refused() {
        try (var stranger = Concord.builder()
                .endpoints(STORE.endpoint())
                .token(() -> "wrong")
                .connect()) {
            assertThatExceptionOfType(RefusedException.class)
                    .isThrownBy(stranger::members)
                    .extracting(RefusedException::code)
                    .isEqualTo("unauthorized");
        }
    }

    @Test
    void a_client_that_is_cut_off_or_closed_gets_no_status() {
        var fault = STORE.cutOff(concord);
        assertThatExceptionOfType(UnavailableException.class).isThrownBy(concord::status);
        fault.close();

        concord.close();

        assertThatExceptionOfType(UnavailableException.class)
                .isThrownBy(concord::status)
                .withMessageContaining("closed");
    }
}
