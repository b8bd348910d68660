package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds one application with each row of the manual's table of versions, and another with older versions. */
@Tag("long")
@BesideSharedCluster
class SpringVersionsIT {
    private static final Path PROJECTS = Clusters.projectHome().resolve("it-tests/src/spring-versions");
    private static final List<String> MODULES = List.of(
            "concord-client",
            "concord-embedded",
            "concord-shedlock",
            "concord-spring-adapter",
            "concord-spring-boot-autoconfigure",
            "concord-spring-boot-starter",
            "concord-spring-cloud",
            "concord-spring-integration",
            "concord-spring-integration-6",
            "concord-spring-session");

    static Stream<Arguments> versions_of_the_manual() throws IOException {
        return Files.readAllLines(Clusters.projectHome().resolve("docs/caches/spring.md")).stream()
                .filter(line -> line.matches("\\| \\d\\.\\d+\\.\\d+ \\|.*"))
                .map(line -> line.split(" ?\\| ?", -1))
                .map(cells -> Arguments.of(cells[1], cells[2]));
    }

    @ParameterizedTest
    @MethodSource("versions_of_the_manual")
    void all_modules_work_together(String boot, String cloud, @TempDir Path directory) throws Exception {
        var project = OutsideProject.copy(PROJECTS.resolve("supported"), MODULES, directory);

        assertThat(project.build("-Dboot=" + boot, "-Dcloud=" + cloud, "test")).contains("Running shop.ShopTest");
    }

    @ParameterizedTest
    @MethodSource("versions_of_the_manual")
    void openfeign_and_acls_get_no_stale_value(String boot, String cloud, @TempDir Path directory) throws Exception {
        var project = OutsideProject.copy(PROJECTS.resolve("libraries"), MODULES, directory);
        var acl = boot.startsWith("3.") ? "6.5.5" : "7.1.2";

        assertThat(project.build("-Dboot=" + boot, "-Dcloud=" + cloud, "-Dacl=" + acl, "test"))
                .contains("Running shop.FeignTest", "Running shop.AclTest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.7.18", "3.4.13"})
    void an_older_spring_boot_gets_one_sentence(String boot, @TempDir Path directory) throws Exception {
        var project = OutsideProject.copy(PROJECTS.resolve("old"), MODULES, directory);

        assertThat(project.build("-Dboot=" + boot, "test")).contains("Running shop.StartTest");
    }
}
