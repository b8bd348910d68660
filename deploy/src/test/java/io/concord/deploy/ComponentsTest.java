package io.concord.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code Components.java}, which lists the components of the archive, on a small release. */
class ComponentsTest {
    private static final String WAR = "release/wlp/usr/servers/concord/apps/concord-server.war";
    private static final String CONSOLE = "io/concord/console/licenses.txt";

    private final Path directory;

    ComponentsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void release() throws IOException {
        write("release/LICENSE", text("Concord's licence"));
        write("release/wlp/LICENSE", text("Open Liberty's licence"));
        write("release/wlp/NOTICES", text("Open Liberty's notices"));
        write("release/wlp/lib/versions/openliberty.properties", text("com.ibm.websphere.productVersion=26.0.0.5"));
        write("release/wlp/lib/com.ibm.ws.kernel_1.0.jar", jar(Map.of()));
        write("concord-cli.jar", jar(Map.of("META-INF/MANIFEST.MF", text("Class-Path: lib/parsson-1.1.7.jar\n"))));
        write("lib/parsson-1.1.7.jar", jar(Map.of("META-INF/NOTICE.md", text("Parsson's notice"))));
    }

    @Test
    void the_list_has_the_libraries_of_server_and_command_line_the_npm_packages_and_open_liberty() throws Exception {
        write(
                WAR,
                jar(Map.of(
                        "WEB-INF/lib/nimbus-jose-jwt-10.10.jar",
                        jar(Map.of("META-INF/maven/g/gson/pom.properties", text("artifactId=gson\nversion=2.13.1"))),
                        "WEB-INF/lib/concord-console-1.2.3.jar",
                        jar(Map.of(CONSOLE, text("## @lezer/lr - 1.4.14 (MIT)\n\n## yaml - 2.9.1 (ISC)\n"))))));
        write("release/lib/concord.jar", jar(Map.of("META-INF/licences/jgroups-5.4.13.Final-jar/", text(""))));

        assertThat(run()).as(said()).isZero();

        var licences = directory.resolve("release/licences");
        var list = Tree.document(Project.text(licences.resolve("components.cdx.json")));
        assertThat(list.text("metadata/component/version")).isEqualTo("1.2.3");
        assertThat(list.get("components").items())
                .extracting(component -> component.text("purl"))
                .containsExactly(
                        "pkg:maven/com.google.code.gson/gson@2.13.1",
                        "pkg:maven/com.nimbusds/nimbus-jose-jwt@10.10",
                        "pkg:maven/io.openliberty/openliberty-runtime@26.0.0.5",
                        "pkg:maven/org.eclipse.parsson/parsson@1.1.7",
                        "pkg:maven/org.jgroups/jgroups@5.4.13.Final",
                        "pkg:npm/%40lezer/lr@1.4.14",
                        "pkg:npm/yaml@2.9.1");
        assertThat(list.text("components/3/licenses/0/expression")).startsWith("EPL-2.0 OR ");
        assertThat(list.text("components/6/licenses/0/license/id")).isEqualTo("ISC");
        assertThat(licences.resolve("README.txt")).content().containsPattern("@lezer/lr +1.4.14 +MIT");
        assertThat(licences.resolve("parsson-1.1.7/NOTICE.md")).hasContent("Parsson's notice");
        assertThat(licences.resolve("concord/LICENSE")).hasContent("Concord's licence");
    }

    @Test
    void a_jar_without_an_entry_fails_the_build_wherever_it_is() throws Exception {
        write(WAR, jar(Map.of("WEB-INF/lib/nested-1.0.jar", jar(Map.of(CONSOLE, text("## unlicensed - 1.0.0\n"))))));
        write("release/own-liberty/concord/gate/loose.jar", jar(Map.of()));
        write(
                "lib/parsson-1.1.7.jar",
                jar(Map.of("META-INF/maven/g/a/pom.properties", text("artifactId=shaded\nversion=2"))));

        assertThat(run()).isEqualTo(1);

        assertThat(said())
                .contains("loose.jar, nested-1.0.jar, shaded-2.jar, the npm package unlicensed", "libraries.txt");
    }

    private int run() throws IOException, InterruptedException {
        var sources = Project.DEPLOY.resolve("licences");
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        sources.resolve("Components.java").toString(),
                        sources.toString(),
                        directory.resolve("release").toString(),
                        "1.2.3",
                        directory.resolve("concord-cli.jar").toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("said").toFile())
                .start()
                .waitFor();
    }

    private String said() throws IOException {
        return Project.text(directory.resolve("said"));
    }

    private void write(String path, byte[] content) throws IOException {
        Files.createDirectories(directory.resolve(path).getParent());
        Files.write(directory.resolve(path), content);
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] jar(Map<String, byte[]> entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            for (var entry : entries.entrySet()) {
                jar.putNextEntry(new ZipEntry(entry.getKey()));
                jar.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
