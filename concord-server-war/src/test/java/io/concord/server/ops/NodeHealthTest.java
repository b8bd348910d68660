package io.concord.server.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.server.http.callers.WarmUpToken;
import io.concord.server.http.warmup.OwnPort;
import io.concord.server.http.warmup.WarmUp;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Results of the health probes for a node in trouble. */
class NodeHealthTest {

    private final FakeCluster cluster = new FakeCluster();
    private Optional<String> tokensAlarm = Optional.empty();
    private Optional<String> pause = Optional.empty();
    private final WarmUp warmUp = new WarmUp(Duration.ofHours(1));
    private final NodeHealth health = new NodeHealth(new Probes(cluster, () -> tokensAlarm, () -> pause, warmUp));

    @BeforeAll
    static void answerInPlaceOfTheContainer() {
        HealthCheckResponse.setResponseProvider(PlainBuilder::new);
    }

    @AfterAll
    static void answerNoMore() {
        HealthCheckResponse.setResponseProvider(null);
    }

    @Test
    void a_node_is_not_ready_during_its_warm_up() {
        try (warmUp) {
            warmUp.start(Optional.of(new OwnPort("*", 0, Optional.empty())), new WarmUpToken(), () -> false);

            assertThat(health.ready().call().getData().orElseThrow())
                    .containsEntry("reason", "loading the code for requests");
        }
        assertThat(health.ready().call().getStatus()).isEqualTo(HealthCheckResponse.Status.UP);
    }

    @Test
    void a_healthy_node_is_live_and_ready() {
        assertThat(health.live().call().getStatus()).isEqualTo(Status.UP);
        assertThat(health.ready().call().getStatus()).isEqualTo(Status.UP);
        assertThat(ready()).doesNotContainKey("alarm").containsEntry("leader", "n1");
    }

    @Test
    void a_node_that_refuses_writes_after_its_start_is_live_but_not_ready() {
        pause = Optional.of("this node has been starting");

        assertThat(health.live().call().getStatus()).isEqualTo(Status.UP);
        assertThat(health.ready().call().getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready().get("reason")).asString().contains("has been starting", "refuses writes");
    }

    @Test
    void a_member_that_waits_for_its_vote_is_live_but_not_ready() {
        cluster.replaceDisk();

        assertThat(health.live().call().getStatus()).isEqualTo(Status.UP);
        assertThat(health.ready().call().getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready().get("reason")).asString().contains("stop no other member", "'concord member replace n1'");
    }

    /** Such a node may still believe that it is the leader while the others have elected another one. */
    @Test
    void a_node_whose_disk_hangs_is_live_but_not_ready() {
        cluster.standStill(Duration.ofSeconds(7));

        assertThat(health.live().call().getStatus()).isEqualTo(Status.UP);
        assertThat(health.ready().call().getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready().get("reason")).asString().contains("this node has made no progress for 7 s");
    }

    /** Its lag may be small, but it cannot catch up. */
    @Test
    void a_node_without_space_for_the_leaders_snapshot_is_live_but_not_ready() {
        cluster.hinder("the snapshot of n1 cannot be stored");

        assertThat(health.live().call().getStatus()).isEqualTo(Status.UP);
        assertThat(health.ready().call().getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready()).containsEntry("reason", "this node cannot catch up: the snapshot of n1 cannot be stored");
    }

    @Test
    void a_node_with_an_alarm_is_ready_and_reports_the_alarm() {
        cluster.raise("the states of the members differ at index 5");

        assertThat(health.live().call().getStatus()).isEqualTo(Status.UP);
        assertThat(health.ready().call().getStatus()).isEqualTo(Status.UP);
        assertThat(ready()).containsEntry("alarm", "the states of the members differ at index 5");
    }

    @Test
    void a_node_that_has_stopped_itself_is_neither_live_nor_ready_and_reports_the_reason() {
        cluster.fail("this member's state differs");

        assertThat(health.live().call().getStatus()).isEqualTo(Status.DOWN);
        assertThat(health.live().call().getData().orElseThrow())
                .containsEntry("reason", "the node has stopped itself: this member's state differs");
        assertThat(health.ready().call().getStatus()).isEqualTo(Status.DOWN);
    }

    @Test
    void a_node_too_far_behind_is_live_but_not_ready() {
        cluster.fallBehind(cluster.readyLagEntriesMax() + 1);

        assertThat(health.live().call().getStatus()).isEqualTo(Status.UP);
        assertThat(health.ready().call().getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready())
                .containsEntry("reason", "catching up: 11 entries behind the leader, at most 10 are allowed");
    }

    /** After all nodes have restarted, the leader does not know either which entries are committed. */
    @Test
    void a_restarted_node_is_not_ready_before_the_leader_has_confirmed_its_state() {
        cluster.startAgain();

        assertThat(health.ready().call().getStatus()).isEqualTo(Status.DOWN);
        assertThat(ready()).containsEntry("reason", "applying entries that were written before this node started");
    }

    @Test
    void a_node_with_a_wrong_token_secret_is_ready_and_reports_the_alarm() {
        assertThat(ready()).doesNotContainKey("tokens-alarm");

        tokensAlarm = Optional.of("it does not open the signing key");

        assertThat(health.ready().call().getStatus()).isEqualTo(HealthCheckResponse.Status.UP);
        assertThat(ready()).containsEntry("tokens-alarm", "it does not open the signing key");
    }

    private Map<String, Object> ready() {
        return health.ready().call().getData().orElseThrow();
    }

    private static final class PlainBuilder extends HealthCheckResponseBuilder {
        private final Map<String, Object> data = new HashMap<>();
        private String name = "";
        private boolean up;

        @Override
        public HealthCheckResponseBuilder name(String newName) {
            name = newName;
            return this;
        }

        @Override
        public HealthCheckResponseBuilder withData(String key, String value) {
            data.put(key, value);
            return this;
        }

        @Override
        public HealthCheckResponseBuilder withData(String key, long value) {
            data.put(key, value);
            return this;
        }

        @Override
        public HealthCheckResponseBuilder withData(String key, boolean value) {
            data.put(key, value);
            return this;
        }

        @Override
        public HealthCheckResponseBuilder up() {
            return status(true);
        }

        @Override
        public HealthCheckResponseBuilder down() {
            return status(false);
        }

        @Override
        public HealthCheckResponseBuilder status(boolean isUp) {
            up = isUp;
            return this;
        }

        @Override
        public HealthCheckResponse build() {
            return new HealthCheckResponse(name, up ? Status.UP : Status.DOWN, Optional.of(data));
        }
    }
}
