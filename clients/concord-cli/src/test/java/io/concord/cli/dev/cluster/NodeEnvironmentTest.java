package io.concord.cli.dev.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.MemberCredentials;
import io.concord.cli.dev.layout.ClusterLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeEnvironmentTest {
    private static final ClusterLayout LAYOUT = new ClusterLayout(
            "test", ClusterLayout.consecutive(2, 9080, 7800), Path.of("/srv/concord"), Path.of("/opt/wlp"));

    private static final MemberCredentials CREDENTIALS = new MemberCredentials(
            Path.of("/srv/concord/keys/n2.p12"),
            Path.of("/srv/concord/keys/members.p12"),
            Path.of("/srv/concord/keys/stores.password"));

    private static Map<String, String> environment(LaunchOptions options, Map<String, String> inherited) {
        return new NodeEnvironment(LAYOUT, options).of(LAYOUT.node("n2"), true, CREDENTIALS, inherited);
    }

    @Test
    void a_node_gets_its_identity_addresses_directories_and_keys() {
        assertThat(environment(LaunchOptions.NONE, Map.of()))
                .containsOnly(
                        Map.entry("JAVA_HOME", System.getProperty("java.home")),
                        Map.entry("WLP_OUTPUT_DIR", "/srv/concord/nodes/n2/output"),
                        Map.entry("WLP_SKIP_BOOTSTRAP_AGENT", "true"),
                        Map.entry("LOG_DIR", "/srv/concord/nodes/n2/logs"),
                        Map.entry("JVM_ARGS", "-Djava.io.tmpdir=/srv/concord/nodes/n2/temporary"),
                        Map.entry("CONCORD_HTTP_HOST", "127.0.0.1"),
                        Map.entry("CONCORD_HTTP_PORT", "9081"),
                        Map.entry("CONCORD_HTTPS_HOST", "127.0.0.1"),
                        Map.entry("CONCORD_HTTPS_PORT", "9444"),
                        Map.entry("CONCORD_LOG_CONSOLE_FORMAT", "simple"),
                        Map.entry("CONCORD_NODE_ID", "n2"),
                        Map.entry("CONCORD_CLUSTER_NAME", "test"),
                        Map.entry("CONCORD_CLUSTER_MEMBERS", "n1=127.0.0.1:7800,n2=127.0.0.1:7801"),
                        Map.entry("CONCORD_DATA_DIR", "/srv/concord/nodes/n2/data"),
                        Map.entry("CONCORD_AUDIT_FILE", "/srv/concord/nodes/n2/logs/audit.jsonl"),
                        Map.entry("CONCORD_CLUSTER_BOOTSTRAP", "true"),
                        Map.entry("VARIABLE_SOURCE_DIRS", "/srv/concord/nodes/n2/output/.variables"),
                        Map.entry("CONCORD_CLUSTER_TLS_KEYSTORE", "/srv/concord/keys/n2.p12"),
                        Map.entry("CONCORD_CLUSTER_TLS_KEYSTORE_PASSWORD_FILE", "/srv/concord/keys/stores.password"),
                        Map.entry("CONCORD_CLUSTER_TLS_TRUSTSTORE", "/srv/concord/keys/members.p12"),
                        Map.entry("CONCORD_CLUSTER_TLS_TRUSTSTORE_PASSWORD_FILE", "/srv/concord/keys/stores.password"),
                        Map.entry("MP_JWT_VERIFY_PUBLICKEY_LOCATION", "file:///srv/concord/keys/public-key.pem"),
                        Map.entry("MP_JWT_VERIFY_ISSUER", "https://concord.dev.local"),
                        Map.entry("MP_JWT_VERIFY_AUDIENCES", "concord"),
                        Map.entry("CONCORD_TOKENS_SECRET_FILE", "/srv/concord/keys/tokens.secret"),
                        Map.entry("CONCORD_OPENAPI_ROLE", "everybody"));
    }

    @Test
    void variables_for_clients_in_the_users_shell_are_not_inherited() {
        var inherited = Map.of(
                "PATH", "/bin", "CONCORD_TOKEN", "secret", "CONCORD_ENDPOINTS", "x", "MP_JWT_VERIFY_PUBLICKEY", "y");

        assertThat(environment(LaunchOptions.NONE, inherited))
                .containsEntry("PATH", "/bin")
                .doesNotContainKeys("CONCORD_TOKEN", "CONCORD_ENDPOINTS", "MP_JWT_VERIFY_PUBLICKEY");
    }

    @Test
    void a_variable_for_one_node_overrides_one_for_all_nodes() {
        var options = LaunchOptions.NONE
                .withEnvironment("COLOUR", "red")
                .withNodeEnvironment("n2", "COLOUR", "blue")
                .withNodeEnvironment("n1", "SHAPE", "round");

        assertThat(environment(options, Map.of()))
                .containsEntry("COLOUR", "blue")
                .doesNotContainKey("SHAPE");
    }

    @Test
    void the_users_jvm_arguments_come_last_and_override_others() {
        var options = LaunchOptions.NONE.withJvmArguments("-Xmx128m");

        assertThat(environment(options, Map.of("JVM_ARGS", "-Xmx512m")))
                .extractingByKey("JVM_ARGS")
                .asString()
                .endsWith(" -Xmx128m -Xmx512m");
    }

    @Test
    void the_serial_collector_gives_way_to_one_that_the_user_names() {
        assertThat(LaunchOptions.forDevelopment(Map.of("JVM_ARGS", "-Xmx1g -XX:+UseGCOverheadLimit"))
                        .jvmArguments())
                .contains("-XX:+UseSerialGC");
        for (var variable : List.of("JVM_ARGS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            assertThat(LaunchOptions.forDevelopment(Map.of(variable, "-Xmx1g -XX:+UseG1GC"))
                            .jvmArguments())
                    .containsExactly("-XX:TieredStopAtLevel=1");
        }
    }

    /** A server refuses data under its temporary directory, and a cluster for a trial may well be in /tmp. */
    @Test
    void the_temporary_directory_and_the_public_key_may_have_a_blank_in_their_path() {
        var layout = new ClusterLayout("test", LAYOUT.nodes(), Path.of("/tmp/to try"), Path.of("/opt/wlp"));

        assertThat(new NodeEnvironment(layout, LaunchOptions.NONE).of(LAYOUT.node("n2"), true, CREDENTIALS, Map.of()))
                .containsEntry("JVM_ARGS", "'-Djava.io.tmpdir=/tmp/to try/nodes/n2/temporary'")
                .containsEntry("MP_JWT_VERIFY_PUBLICKEY_LOCATION", "file:///tmp/to%20try/keys/public-key.pem");
    }
}
