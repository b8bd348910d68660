package io.concord.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the placement, labels, images and updates of the chart's pods. */
class ChartPodsTest {
    private static final String DIGEST = "sha256:" + "0123456789abcdef".repeat(4);

    @Test
    void an_update_can_be_limited_to_pods_from_an_ordinal_on() {
        assertThat(set(Map.of()).text("spec/updateStrategy/rollingUpdate/partition"))
                .isEqualTo("0");
        assertThat(set(Map.of("updateStrategy.partition", "2")).text("spec/updateStrategy/rollingUpdate/partition"))
                .isEqualTo("2");
    }

    @Test
    void no_two_members_run_on_one_machine_unless_another_affinity_is_given() {
        var path = "spec/template/spec/affinity";
        assertThat(set(Map.of())
                        .text(path + "/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/0/topologyKey"))
                .isEqualTo("kubernetes.io/hostname");

        var own = "preferredDuringSchedulingIgnoredDuringExecution";
        var affinity = set(Map.of(
                        "affinity.podAntiAffinity." + own + "[0].weight", "100",
                        "affinity.podAntiAffinity." + own + "[0].podAffinityTerm.topologyKey",
                                "kubernetes.io/hostname"))
                .get(path);
        assertThat(affinity.get("podAntiAffinity").members()).containsOnlyKeys(own);
    }

    @Test
    void pods_get_additional_labels_annotations_and_a_priority_class() {
        var set = set(Map.of(
                "podLabels.team", "storage", "podAnnotations.reason", "audit", "priorityClassName", "important"));

        var pod = set.get("spec/template");
        assertThat(pod.text("metadata/labels/team")).isEqualTo("storage");
        assertThat(pod.text("metadata/annotations/reason")).isEqualTo("audit");
        assertThat(pod.text("spec/priorityClassName")).isEqualTo("important");
        // The selector of a stateful set cannot change.
        assertThat(set.get("spec/selector/matchLabels").members()).doesNotContainKey("team");
    }

    @Test
    void the_size_of_the_data_sets_memory_disk_and_the_time_for_a_start() {
        assertThat(sizes(Map.of("dataSize", "10GB"))).containsExactly("44Gi", "44Gi", "39Gi", "180");
        assertThat(sizes(Map.of("dataSize", "10Gi"))).containsExactly("47Gi", "47Gi", "41Gi", "189");
        assertThat(sizes(Map.of("dataSize", "1MB"))).containsExactly("1Gi", "1Gi", "10Gi", "60");
        assertThatThrownBy(() -> set(Map.of("dataSize", "much"))).hasMessageContaining("dataSize");
    }

    @Test
    void given_sizes_override_the_size_of_the_data() {
        var given = Map.of(
                "dataSize", "10GB", "resources.limits.memory", "32Gi", "storage.size", "10Gi", "startupSeconds", "300");

        assertThat(sizes(given)).containsExactly("32Gi", "32Gi", "10Gi", "60");
        assertThat(sizes(Map.of("resources.limits.memory", "4Gi"))).containsExactly("1Gi", "4Gi", "10Gi", "60");
        assertThat(set(Map.of("resources", "null"))
                        .get("spec/template/spec/containers/0/resources")
                        .members())
                .isEmpty();
    }

    @Test
    void an_image_can_be_given_by_its_digest() {
        var values = new HashMap<>(BackupJobTest.VALUES);
        values.put("image.digest", DIGEST);
        var documents = Tree.documents(ChartTest.rendered(values));

        assertThat(Manifests.container(documents).text("image")).endsWith("@" + DIGEST);
        assertThat(Manifests.of(documents, "CronJob")
                        .get(0)
                        .text("spec/jobTemplate/spec/template/spec/containers/0/image"))
                .endsWith("@" + DIGEST);
        assertThatThrownBy(() -> set(Map.of("image.digest", "latest"))).hasMessageContaining("digest");
    }

    private static List<String> sizes(Map<String, String> values) {
        var set = set(values);
        var container = set.get("spec/template/spec/containers/0");
        return List.of(
                container.text("resources/requests/memory"),
                container.text("resources/limits/memory"),
                set.text("spec/volumeClaimTemplates/0/spec/resources/requests/storage"),
                container.text("startupProbe/failureThreshold"));
    }

    private static Tree set(Map<String, String> values) {
        return Manifests.of(Tree.documents(ChartTest.rendered(values)), "StatefulSet")
                .get(0);
    }
}
