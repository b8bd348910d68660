package io.concord.server.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the shipped files of the server, with the changes that operators make. */
class EarlySettingsTest {
    private final ServerFiles files;

    EarlySettingsTest(@TempDir Path home) throws IOException {
        files = new ServerFiles(home, home.resolve("usr"), home.resolve("run/concord"));
        var apps = Files.createDirectories(files.server().resolve("apps"));
        try (var shipped = Files.list(Path.of("../liberty-config/src/main/liberty/config"));
                var war = new ZipOutputStream(Files.newOutputStream(apps.resolve("concord-server.war")))) {
            for (var file : shipped.toList()) {
                Files.copy(file, files.server().resolve(file.getFileName()));
            }
            war.putNextEntry(new ZipEntry("WEB-INF/classes/META-INF/microprofile-config.properties"));
            Files.copy(Path.of("src/main/resources/META-INF/microprofile-config.properties"), war);
        }
    }

    @Test
    void a_system_property_overrides_the_environment_which_overrides_a_default() throws IOException {
        var settings = EarlySettings.read(
                        files,
                        Map.of("CONCORD_NODE_ID", "n1", "CONCORD_HTTP_PORT", "81"),
                        List.of("-Xmx1g", "-Dconcord.node.id=n2"))
                .orElseThrow();

        assertThat(settings.value("concord.node.id")).contains("n2");
        assertThat(settings.value("concord.http.port")).contains("81");
        assertThat(settings.value("concord.raft.stack")).contains(files.server() + "/concord-stack.xml");
        assertThat(files.mayConfigureLogins()).isFalse();
    }

    @Test
    void the_options_of_the_image_and_traces_keep_the_early_check() throws IOException {
        append("jvm.options", Files.readString(Path.of("../deploy/container/jvm.options")));
        append("configDropins/defaults/telemetry.xml", Files.readString(Path.of("../deploy/telemetry/telemetry.xml")));

        assertThat(EarlySettings.read(files, Map.of(), List.of())).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jvm.options                         | -Dconcord.node.id=n1
            configDropins/overrides/jvm.options | -Djava.io.tmpdir=/var/tmp
            ../../shared/jvm.options            | @more.options
            server.env                          | CONCORD_NODE_ID=n1
            ../../../etc/server.env             | JVM_ARGS=-Dconcord.node.id=n1
            bootstrap.properties                | mp.jwt.verify.issuer: https://login.example
            bootstrap.properties                | bootstrap.include=concord.properties
            server.xml                          | <variable name="concord.node.id" value="n1"/>
            server.xml                          | <include location="mine.xml"/>
            server.xml                          | <variable name="concord.data.dir" defaultValue="${disk}/data"/>
            configDropins/defaults/mine.xml     | <variable defaultValue='n1' name = 'concord.node.id'/>
            configDropins/overrides/mine.xml    | <webApplication id="concord"><appProperties/></webApplication>
            ../../../run/.variables/concord.node.id | n1
            lib/global/settings.jar             | PK
            """)
    void settings_in_another_source_are_left_to_the_node(String file, String line) throws IOException {
        append(file, line);

        assertThat(EarlySettings.read(files, Map.of(), List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "CONCORD_NODE_ID, ${HOSTNAME}",
        "concord_node_id, n1",
        "concord.node.id, n1",
        "MP_CONFIG_PROFILE, production",
        "SMALLRYE_CONFIG_LOCATIONS, concord.properties",
        "SERVER_WORKING_DIR, /srv",
        "JAVA_TOOL_OPTIONS, -Dconcord.node.id=n1",
        "CONCORD_TOKENS_SECRET_FILE, /dev/null"
    })
    void a_variable_with_a_special_meaning_is_left_to_the_node(String name, String value) throws IOException {
        assertThat(EarlySettings.read(files, Map.of(name, value), List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "server.xml, <basicRegistry/>",
        "server.xml, <webApplication/>",
        "configDropins/overrides/mine.xml, <server/>"
    })
    void users_and_applications_of_the_operator_keep_the_login_features(String file, String line) throws IOException {
        append(file, line);

        assertThat(files.mayConfigureLogins()).isTrue();
    }

    private void append(String name, String line) throws IOException {
        var file = files.server().resolve(name).normalize();
        Files.createDirectories(file.getParent());
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
