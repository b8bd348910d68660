package io.concord.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the names and values that Helm's users expect of a chart, also as a dependency. */
class ChartConventionsTest {
    @TempDir
    Path shop;

    @ParameterizedTest
    @CsvSource({"'', '', shop", "cache, '', shop-cache", "shop, '', shop", "cache, store, store"})
    void a_release_of_concord_alone_has_its_own_name_unless_that_is_overridden(
            String name, String fullName, String expected) {
        var template = ChartTest.template().withName("shop").set("tokens.secret", "tokens");

        assertThat(names(template.set("nameOverride", name).set("fullnameOverride", fullName)))
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "shop, concord, shop-concord",
        "concord-shop, concord, concord-shop-concord",
        "cache, cache, cache-cache",
        "shop, Page_Cache, shop-page-cache",
        "concord, concord, concord"
    })
    void a_dependency_leaves_the_name_of_the_release_to_the_application(String release, String alias, String expected)
            throws IOException {
        assertThat(names(application(alias).withName(release))).containsExactly(expected);
    }

    @Test
    void shortened_names_stay_different() throws IOException {
        assertThat(names(application("pages", "sessions").withName("s".repeat(53))))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.length() <= 40);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nameOverride", "fullnameOverride"})
    void an_override_must_be_valid_and_unique(String override) throws IOException {
        var twice = application("pages", "sessions")
                .set("pages." + override, "store")
                .set("sessions." + override, "store");

        assertThatThrownBy(twice::call).hasMessageContaining("both have the name");
        assertThatThrownBy(() -> everything(Map.of(override, "My.Store"))).hasMessageContaining(override);
    }

    @Test
    void the_application_gets_the_endpoints_from_a_template() throws IOException {
        var template = application("cache").set("cache.replicas", "1");
        Files.writeString(
                Files.createDirectory(shop.resolve("templates")).resolve("settings.yaml"),
                "endpoints: {{ include \"concord.endpoints\" .Subcharts.cache }}");

        assertThat(template.call()).contains("endpoints: https://shop-cache-0.shop-cache-members.web.svc:9443");
    }

    @Test
    void a_disabled_chart_creates_nothing() {
        assertThat(everything(Map.of("enabled", "false"))).isEmpty();
    }

    @Test
    void common_labels_reach_all_objects_and_pods_but_no_field_that_cannot_change() {
        var documents =
                everything(Map.of("commonLabels.team", "storage", "commonLabels.app\\.kubernetes\\.io/name", "shop"));

        assertThat(documents).allMatch(object -> object.has("metadata/labels/team"));
        assertThat(pods(documents)).allMatch(pod -> pod.has("metadata/labels/team"));
        assertThat(documents.toString()).doesNotContain("name=shop");
        var set = Manifests.of(documents, "StatefulSet").get(0);
        assertThat(set.text("spec/selector") + set.text("spec/volumeClaimTemplates"))
                .doesNotContain("team");
    }

    @Test
    void the_pods_for_backups_have_their_own_labels_and_annotations() {
        var pods = pods(everything(Map.of(
                "podAnnotations.mesh",
                "enabled",
                "backup.podAnnotations.mesh",
                "disabled",
                "backup.podLabels.tier",
                "batch")));

        assertThat(pods)
                .extracting(pod -> pod.text("metadata/annotations/mesh"))
                .containsExactly("enabled", "disabled");
        assertThat(pods).extracting(pod -> pod.has("metadata/labels/tier")).containsExactly(false, true);
    }

    @ParameterizedTest
    @CsvSource({"true, '', concord, 1", "true, store, store, 1", "false, store, store, 0"})
    void pods_use_a_created_or_an_existing_account(String create, String name, String expected, int created) {
        var documents = everything(Map.of("serviceAccount.create", create, "serviceAccount.name", name));

        assertThat(pods(documents))
                .extracting(pod -> pod.text("spec/serviceAccountName"))
                .containsOnly(expected);
        assertThat(Manifests.of(documents, "ServiceAccount"))
                .hasSize(created)
                .allMatch(account -> account.text("metadata/name").equals(expected));
    }

    @Test
    void the_alerts_find_a_cluster_with_another_name() {
        var monitor = Manifests.of(everything(Map.of("nameOverride", "cache")), "PodMonitor")
                .get(0);

        assertThat(monitor.text("spec/podMetricsEndpoints/0/relabelings"))
                .contains("{targetLabel=job, replacement=concord}");
    }

    @Test
    void both_services_list_the_port_for_clients() {
        assertThat(Manifests.of(everything(Map.of()), "Service"))
                .hasSize(2)
                .allMatch(service -> service.text("spec/ports").contains("port=9443"));
    }

    /** Returns the command for the release {@code shop} of a chart that depends on Concord under these aliases. */
    private TemplateCommand application(String... aliases) throws IOException {
        new Helm(Project.CHART)
                .packageIt()
                .withDestination(Files.createDirectory(shop.resolve("charts")))
                .call();
        var template =
                new Helm(shop).template().withName("shop").withNamespace("web").withKubeVersion("1.32.0");
        var chart = new StringBuilder("apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n");
        for (var alias : aliases) {
            chart.append("- {name: concord, alias: %s, version: %s}\n".formatted(alias, Project.version()));
            template.set(alias + ".tokens.secret", "tokens");
        }
        Files.writeString(shop.resolve("Chart.yaml"), chart);
        return template;
    }

    /** Renders all optional objects that need no API server. */
    private static List<Tree> everything(Map<String, String> values) {
        var all = new HashMap<>(BackupJobTest.VALUES);
        for (var option : List.of(
                "secrets.certManager", "prometheusOperator.enabled", "telemetry.enabled", "serviceAccount.create")) {
            all.put(option, "true");
        }
        all.put("telemetry.endpoint", "http://collector:4318");
        all.putAll(values);
        return Tree.documents(Objects.requireNonNullElse(ChartTest.rendered(all), ""));
    }

    private static List<Tree> pods(List<Tree> documents) {
        return List.of(
                Manifests.pod(documents),
                Manifests.of(documents, "CronJob").get(0).get("spec/jobTemplate/spec/template"));
    }

    private static List<String> names(TemplateCommand template) {
        return Manifests.of(Tree.documents(template.call()), "StatefulSet").stream()
                .map(set -> set.text("metadata/name"))
                .toList();
    }
}
