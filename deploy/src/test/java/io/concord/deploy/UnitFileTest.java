package io.concord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the systemd unit and its example environment. */
class UnitFileTest {
    private String unit = "";
    private String example = "";

    @BeforeEach
    void read() throws IOException {
        unit = Project.text(Project.DEPLOY.resolve("systemd/concord.service"));
        example = Project.text(Project.DEPLOY.resolve("systemd/environment.example"));
    }

    @Test
    void a_node_starts_with_the_environment_of_the_unit_and_the_example() {
        var environment = environment();
        // The example leaves these values empty, because every operator must set them.
        assertThat(environment)
                .containsEntry("MP_JWT_VERIFY_ISSUER", "")
                .containsEntry("MP_JWT_VERIFY_PUBLICKEY_LOCATION", "");
        environment.put("MP_JWT_VERIFY_ISSUER", "https://issuer.example");
        environment.put("MP_JWT_VERIFY_PUBLICKEY_LOCATION", "file:/etc/concord/token-key.pem");

        var node = Settings.read(environment);

        assertThat(node.nodeId()).isEqualTo("n1");
        assertThat(node.members()).hasSize(3);
        assertThat(node.bootstrap()).isFalse();
    }

    @Test
    void the_example_has_no_secret_and_the_unit_passes_passwords_as_credentials() {
        assertThat(Project.matches("^([A-Z_]*(?:PASSWORD|SECRET|TOKEN)[A-Z_]*)=", example))
                .isEmpty();
        for (var credential : Project.matches("^LoadCredential=(\\S+):", unit)) {
            assertThat(unit)
                    .contains(
                            "_PASSWORD_FILE=%d/" + credential.group(1), "\nSetCredential=" + credential.group(1) + ":");
        }
    }

    @Test
    void the_manual_asks_for_the_systemd_that_knows_the_directory_of_credentials() throws IOException {
        assertThat(unit).contains("=%d/", "systemd 251 or newer");
        assertThat(Project.text(Project.HOME.resolve("docs/operations/machines.md")))
                .contains("systemd 251 or newer");
    }

    @Test
    void the_unit_runs_the_same_script_as_the_image_and_allows_time_to_hand_over() {
        assertThat(unit)
                .contains(
                        "\nExecStart=/opt/concord/bin/concord-server\n", "\nTimeoutStopSec=90s\n", "\nUser=concord\n");
        assertThat(Project.DEPLOY.resolve("concord-server")).isExecutable();
    }

    @Test
    void the_unit_does_not_restart_after_a_configuration_error_of_the_start_script() throws IOException {
        var script = Project.text(Project.DEPLOY.resolve("concord-server"));

        assertThat(unit).contains("\nRestartPreventExitStatus=78\n");
        assertThat(Project.matches("^ *exit (\\d+)$", script))
                .extracting(match -> match.group(1))
                .containsOnly("78");
    }

    @Test
    void a_node_can_write_only_to_its_own_directories() {
        assertThat(unit.lines())
                .contains(
                        "StateDirectory=concord",
                        "LogsDirectory=concord",
                        "ProtectSystem=strict",
                        "ReadWritePaths=-/etc/concord/founding",
                        "ProtectHome=yes",
                        "NoNewPrivileges=yes",
                        "CapabilityBoundingSet=",
                        "SystemCallFilter=@system-service");
        assertThat(environment())
                .containsEntry("CONCORD_DATA_DIR", "/var/lib/concord/data")
                .containsEntry("WLP_OUTPUT_DIR", "/var/lib/concord/run")
                .containsEntry("LOG_DIR", "/var/log/concord");
    }

    private Map<String, String> environment() {
        var environment = new LinkedHashMap<String, String>();
        Project.matches("^Environment=(\\w+)=(.*)$", unit)
                .forEach(line -> environment.put(line.group(1), line.group(2)));
        Project.matches("^(\\w+)=(.*)$", example).forEach(line -> environment.put(line.group(1), line.group(2)));
        return environment;
    }
}
