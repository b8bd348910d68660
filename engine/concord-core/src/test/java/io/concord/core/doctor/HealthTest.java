package io.concord.core.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.doctor.MemberFacts.ClusterView;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthTest {
    private static final ClusterView N1 = view("n1", "c1", "n1:7800");

    private static ClusterView view(String id, String cluster, String address, Fault... faults) {
        return Patient.changed(id, patient -> {
                    patient.clusterId = Optional.of(cluster);
                    patient.address = address;
                    patient.faults = List.of(faults);
                })
                .clusterView();
    }

    @Test
    void two_clusters_are_the_only_fault_so_that_no_other_advice_misleads() {
        var health = new Health(List.of(N1, view("n2", "c2", "n2:7800", NodeChecks.stopped("n2", "disk full"))));

        assertThat(health.problems()).singleElement().asString().contains("different clusters", "c1 (n1)", "c2 (n2)");
    }

    @Test
    void two_addresses_of_one_member_are_a_second_process() {
        var health = new Health(List.of(N1, view("n1", "c1", "old:7800")));

        assertThat(health.problems())
                .containsExactly("n1: a second process has this id; the processes are at n1:7800 and old:7800");
        assertThat(health.unready("n1")).isEmpty();
    }

    @Test
    void a_stopped_node_makes_only_itself_unready() {
        var stopped = NodeChecks.stopped("n2", "disk full");

        var health = new Health(List.of(N1, view("n2", "c1", "n2:7800", stopped)));

        assertThat(health.unready("n2")).contains(stopped);
        assertThat(health.unready("n1")).isEmpty();
        assertThat(health.problems()).containsExactly("n2: the node has stopped itself: disk full");
    }

    @Test
    void without_a_leader_no_node_is_ready() {
        var health = new Health(List.of(Patient.changed("n2", patient -> patient.leader = Optional.empty())
                .clusterView()));

        assertThat(health.unready("n2")).map(Fault::check).contains(Check.LEADER);
    }

    @ParameterizedTest
    @CsvSource({"10,true,false", "11,true,true", "0,false,true", ",true,true"})
    void a_follower_needs_a_small_known_lag_and_its_earlier_entries(
            @Nullable Long lag, boolean isConfirmed, boolean isFault) {
        assertThat(NodeChecks.catchingUp("n2", Optional.ofNullable(lag), 10, isConfirmed)
                        .isPresent())
                .isEqualTo(isFault);
    }

    @Test
    void the_fault_of_a_later_release_counts() {
        var health = new Health(List.of(view("n2", "c1", "n2:7800", Fault.parse("heat", "n2", "grave", "too hot"))));

        assertThat(health.problems()).containsExactly("n2: too hot");
        assertThat(Fault.parse("state", "n2", "unready", "stopped"))
                .isEqualTo(new Fault(Check.STATE, "n2", Severity.UNREADY, "stopped"));
    }
}
