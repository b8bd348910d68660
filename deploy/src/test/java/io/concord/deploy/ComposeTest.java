package io.concord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the compose file: the configuration of its nodes, and the files and names that it refers to. {@code ComposeIT} starts
 * the nodes.
 */
class ComposeTest {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)(?::([-?])([^}]*))?}");
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private Tree compose = new Tree("", null);

    @BeforeEach
    void read() throws IOException {
        compose = Tree.document(Project.text(Project.COMPOSE));
    }

    /** Replaces the variables in a value as compose does with {@code .env.example}. */
    static String interpolated(String text) {
        return VARIABLE.matcher(text).replaceAll(match -> "-".equals(match.group(2)) ? match.group(3) : "");
    }

    @Test
    void every_node_has_a_valid_configuration() {
        for (var id : NODES) {
            var environment = new LinkedHashMap<String, String>();
            compose.get("services/" + id + "/environment")
                    .members()
                    .forEach((name, value) -> environment.put(name, interpolated(value.text())));
            assertThat(environment).containsEntry("MP_JWT_VERIFY_ISSUER", "");
            environment.put("MP_JWT_VERIFY_ISSUER", "https://issuer.example");

            var node = Settings.readInImage(environment);

            assertThat(node.nodeId()).isEqualTo(id);
            assertThat(node.members()).extracting(member -> member.id()).isEqualTo(NODES);
            assertThat(node.bootstrap()).isFalse();
            assertThat(environment.get("CONCORD_CLUSTER_MEMBERS")).contains(id + "=" + id + ":7800");
        }
    }

    @Test
    void a_node_can_write_only_to_its_volumes_and_has_no_privileges() throws IOException {
        for (var id : NODES) {
            var node = compose.get("services/" + id);
            assertThat(node.text("read_only")).isEqualTo("true");
            assertThat(node.items("cap_drop")).extracting(Tree::text).containsExactly("ALL");
            assertThat(node.text("user")).isEqualTo("1001:0");
            assertThat(node.items("volumes"))
                    .extracting(Tree::text)
                    .containsExactly(id + "-data:/concord/data", id + "-run:/concord/run");
            // The node needs 30 s for open requests, and 14 s to hand over leadership and close the log.
            assertThat(Integer.parseInt(node.text("stop_grace_period").replace("s", "")))
                    .isGreaterThan(44);
            assertThat(node.items("ports")).allMatch(port -> port.text().startsWith("127.0.0.1:"));
        }
        assertThat(Project.text(Project.CONTAINERFILE)).contains("=/concord/data", "=/concord/run");
    }

    @Test
    void every_mounted_file_exists_or_is_created_by_keys_java() throws IOException {
        var keys = Project.text(Project.COMPOSE.resolveSibling("Keys.java"));
        for (var secret : compose.get("secrets").members().entrySet()) {
            var file = secret.getValue().text("file");
            assertThat(file).isEqualTo("./keys/" + secret.getKey());
            assertThat(keys)
                    .contains(
                            secret.getKey().matches("n\\d\\.p12")
                                    ? "member + \".p12\""
                                    : "\"" + secret.getKey() + "\"");
        }
        for (var service : compose.get("services").members().values()) {
            for (var volume : service.items("volumes")) {
                var source = volume.text().split(":", -1)[0];
                if (source.startsWith(".")) {
                    assertThat(Project.COMPOSE.resolveSibling(source)).exists();
                } else {
                    assertThat(compose.get("volumes").members()).containsKey(source);
                }
            }
            for (var secret : service.items("secrets")) {
                assertThat(compose.get("secrets").members()).containsKey(secret.text());
            }
        }
        assertThat(compose.text("services/n1/build/dockerfile")).isEqualTo("deploy/container/Containerfile");
        assertThat(Project.COMPOSE
                        .resolveSibling(compose.text("services/n1/build/context"))
                        .normalize())
                .isEqualTo(Project.HOME);
    }

    /**
     * Rootless podman maps the host's user to user 0, and docker keeps user ids. So no user of a container need own a file: all
     * users may read the files, and the directory keeps other users of the host out.
     */
    @Test
    void every_service_can_read_its_secrets_but_other_users_of_the_host_cannot() throws IOException {
        assertThat(mode(MadeKeys.DIRECTORY)).isEqualTo("rwx------");
        for (var service : compose.get("services").members().values()) {
            assertThat(service.items("secrets")).isNotEmpty().allSatisfy(secret -> {
                var file = secret.text().replaceFirst("^n\\d\\.", MadeKeys.MEMBER + ".");
                assertThat(MadeKeys.file(file))
                        .as(file)
                        .satisfies(made -> assertThat(mode(made)).isEqualTo("rw-r--r--"));
            });
        }
        for (var kept : List.of("authority.p12", "admin-token")) {
            assertThat(mode(MadeKeys.file(kept))).as(kept).isEqualTo("rw-------");
        }
    }

    /** Their volumes are initialized from directories of the image, which belong to the image's user. */
    @Test
    void prometheus_and_grafana_run_as_the_users_of_their_images() {
        for (var name : List.of("prometheus", "grafana")) {
            assertThat(compose.get("services/" + name).members()).doesNotContainKey("user");
        }
    }

    @Test
    void the_health_checks_wait_for_readiness_and_allow_a_slow_bootstrap() {
        for (var id : NODES) {
            var check = compose.get("services/" + id + "/healthcheck");
            assertThat(check.items("test"))
                    .extracting(Tree::text)
                    .containsExactly("CMD", "/opt/concord/bin/healthcheck", "ready");
            assertThat(Integer.parseInt(check.text("start_period").replace("s", "")))
                    .isGreaterThanOrEqualTo(120);
        }
    }

    @Test
    void the_certificate_of_a_node_is_valid_for_localhost() throws Exception {
        try (var pem = Files.newInputStream(MadeKeys.file("tls.crt"))) {
            var certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);

            assertThat(certificate.getSubjectAlternativeNames())
                    .extracting(name -> String.valueOf(name.get(1)))
                    .containsExactlyInAnyOrder(MadeKeys.MEMBER, "localhost", "127.0.0.1");
        }
    }

    @Test
    void prometheus_scrapes_the_metrics_of_every_node() throws IOException {
        var prometheus = Tree.document(Project.text(Project.COMPOSE.resolveSibling("prometheus.yml")));

        var job = prometheus.get("scrape_configs/0");
        assertThat(job.text("job_name")).isEqualTo("concord");
        assertThat(job.text("scheme")).isEqualTo("https");
        assertThat(job.text("metrics_path")).isEqualTo("/metrics");
        assertThat(job.items("static_configs/0/targets"))
                .extracting(Tree::text)
                .containsExactly("n1:9443", "n2:9443", "n3:9443");
        assertThat(job.text("authorization/credentials_file")).isEqualTo("/run/secrets/prometheus-token");
        assertThat(compose.items("services/prometheus/volumes"))
                .extracting(Tree::text)
                .anyMatch(volume -> volume.endsWith(":" + prometheus.text("rule_files/0") + ":ro"));
    }

    @Test
    void grafana_finds_its_dashboard_and_its_data_source() throws IOException {
        var provider =
                Tree.document(Project.text(Project.DEPLOY.resolve("grafana/provisioning/dashboards/concord.yaml")));

        assertThat(compose.items("services/grafana/volumes"))
                .extracting(Tree::text)
                .anyMatch(volume -> volume.contains(":" + provider.text("providers/0/options/path") + "/"));
        assertThat(Project.text(Project.DEPLOY.resolve("grafana/provisioning/datasources/prometheus.yaml")))
                .contains("http://prometheus:9090");
    }

    @Test
    void the_example_environment_has_every_variable_and_no_secret() throws IOException {
        var example =
                Project.matches("^#?([A-Z_]+)=(.*)$", Project.text(Project.COMPOSE.resolveSibling(".env.example")))
                        .stream()
                        .collect(Collectors.toMap((MatchResult line) -> line.group(1), line -> line.group(2)));
        var used = VARIABLE.matcher(Project.text(Project.COMPOSE)).results().toList();

        assertThat(used.stream().map(variable -> variable.group(1)).collect(Collectors.toSet()))
                .isEqualTo(example.keySet());
        assertThat(example)
                .containsEntry("MP_JWT_VERIFY_ISSUER", "")
                .containsEntry("CONCORD_CLUSTER_BOOTSTRAP", "false");
        assertThat(example.keySet()).noneMatch(name -> name.matches(".*(PASSWORD|SECRET|TOKEN).*"));
        assertThat(Map.copyOf(example)).doesNotContainValue("true");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
