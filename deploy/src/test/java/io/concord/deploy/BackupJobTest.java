package io.concord.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the CronJob that the chart creates for {@code backup}. */
class BackupJobTest {
    static final Map<String, String> VALUES = Map.of(
            "backup.enabled", "true",
            "backup.persistentVolumeClaim", "backups",
            "backup.keepDays", "30",
            "backup.authorityConfigMap", "concord-ca");

    private final List<Tree> documents = Tree.documents(ChartTest.rendered(VALUES));

    @Test
    void without_backup_enabled_the_chart_creates_no_job() {
        assertThat(ChartTest.rendered(Map.of())).doesNotContain("CronJob", "backup");
    }

    @Test
    void the_job_runs_the_script_of_the_image_with_all_pods_as_endpoints() throws IOException {
        var container = container();

        assertThat(container.items("command"))
                .extracting(Tree::text)
                .containsExactly("/opt/concord/bin/concord-nightly-backup", "/concord/backups", "30", "7");
        assertThat(Project.text(Project.CONTAINERFILE)).contains("--from=archive /bin/ /opt/concord/bin/\n");
        assertThat(Project.text(Project.DEPLOY.resolve("make-archive"))).contains("/bin/concord-nightly-backup\"");
        assertThat(container.text("image"))
                .isEqualTo(Manifests.container(documents).text("image"));
        assertThat(environment(container))
                .isEqualTo(Map.of(
                        "CONCORD_ENDPOINTS",
                        "https://concord-0.concord-members.concord.svc:9443,"
                                + "https://concord-1.concord-members.concord.svc:9443,"
                                + "https://concord-2.concord-members.concord.svc:9443",
                        "CONCORD_TOKEN_FILE",
                        "/concord/backup-token/token",
                        "CONCORD_CA_FILE",
                        "/concord/authority/ca.pem"));
    }

    @Test
    void every_mount_has_a_volume_and_only_the_claim_and_tmp_are_writable() {
        var volumes = pod().items("spec/volumes");

        assertThat(container().items("volumeMounts"))
                .extracting(mount -> mount.text("name"))
                .containsExactlyElementsOf(
                        volumes.stream().map(volume -> volume.text("name")).toList());
        assertThat(container().items("volumeMounts").stream()
                        .filter(mount -> !mount.has("readOnly"))
                        .map(mount -> mount.text("mountPath")))
                .containsExactly("/concord/backups", "/tmp");
        assertThat(volumes.get(0).text("persistentVolumeClaim/claimName")).isEqualTo("backups");
        assertThat(container().text("securityContext/readOnlyRootFilesystem")).isEqualTo("true");
    }

    @Test
    void the_job_is_not_selected_as_a_node_but_the_network_policy_lets_it_connect() {
        var labels = labels(pod().get("metadata/labels"));
        var selectors = Manifests.of(documents, "Service").stream()
                .map(service -> labels(service.get("spec/selector")))
                .toList();
        var policy = Manifests.of(documents, "NetworkPolicy").get(0);

        assertThat(selectors)
                .isNotEmpty()
                .noneMatch(selector -> labels.entrySet().containsAll(selector.entrySet()));
        assertThat(labels).doesNotContainEntry("app.kubernetes.io/name", "concord");
        assertThat(policy.items("spec/ingress"))
                .filteredOn(rule -> rule.text("ports/0/port").equals("9443"))
                .anyMatch(rule -> rule.has("from/0/podSelector/matchLabels")
                        && labels(rule.get("from/0/podSelector/matchLabels")).equals(labels));
    }

    /** Clocks are changed before four o'clock. A job at a time that is left out would not run that night. */
    @Test
    void no_change_of_clocks_skips_the_job() {
        var schedule =
                Manifests.of(documents, "CronJob").get(0).text("spec/schedule").split(" ", -1);

        assertThat(Integer.parseInt(schedule[1])).isGreaterThanOrEqualTo(4);
    }

    @Test
    void a_missing_volume_claim_and_invalid_values_are_refused() {
        assertThatThrownBy(() -> ChartTest.rendered(Map.of("backup.enabled", "true")))
                .hasMessageContaining("persistentVolumeClaim");
        assertThatThrownBy(() -> with("backup.keepDays", "0")).hasMessageContaining("keepDays");
        assertThatThrownBy(() -> with("backup.schedule", "daily")).hasMessageContaining("schedule");
        assertThatThrownBy(() -> with("backup.endpoints", "http://concord:9080"))
                .hasMessageContaining("endpoints");
        assertThatThrownBy(() -> with("backup.keep", "1")).hasMessageContaining("keep");
    }

    private static String with(String value, String text) {
        var values = new HashMap<>(VALUES);
        values.put(value, text);
        return ChartTest.rendered(values);
    }

    private Tree pod() {
        return Manifests.of(documents, "CronJob").get(0).get("spec/jobTemplate/spec/template");
    }

    private Tree container() {
        return pod().get("spec/containers/0");
    }

    private static Map<String, String> environment(Tree container) {
        return container.items("env").stream()
                .collect(Collectors.toMap(variable -> variable.text("name"), variable -> variable.text("value")));
    }

    private static Map<String, String> labels(Tree labels) {
        return labels.members().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().text()));
    }
}
