package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives one directory to a real Spring Cloud Config Server and to Concord, and compares the properties that applications get. */
@Tag("long")
@BesideSharedCluster
class ConfigServerIT {
    private static final Path PROJECT = Clusters.projectHome().resolve("it-tests/src/config-server");
    private static final List<String> MODULES =
            List.of("concord-client", "concord-spring-adapter", "concord-spring-boot-autoconfigure");
    private static final String DIRECTORY = System.getProperty(
            "config-server.directory", PROJECT.resolve("repository").toString());
    private static final String APPLICATIONS = System.getProperty("config-server.applications", "orders,vets-service");
    private static final String PROFILES =
            System.getProperty("config-server.profiles", "default;prod;prod,eu;eu,prod;live");

    @Test
    void the_real_client_and_the_starter_get_the_properties_that_config_server_gives(@TempDir Path directory)
            throws Exception {
        try (var store = EmbeddedConcord.start()) {
            var command = new ArrayList<>(List.of("import", DIRECTORY, "--format", "config-server"));
            Stream.of(APPLICATIONS.split(",")).forEach(name -> command.addAll(List.of("--application", name)));
            var imported = new Shell(Map.of("CONCORD_ENDPOINTS", store.endpoint(), "CONCORD_TOKEN", store.token()))
                    .concord(command.toArray(String[]::new));
            assertThat(imported.exitCode()).as(imported.err()).isZero();

            var log = OutsideProject.copy(PROJECT, MODULES, directory)
                    .build(
                            "-Dcompared.directory=" + Path.of(DIRECTORY).toUri(),
                            "-Dcompared.applications=" + APPLICATIONS,
                            "-Dcompared.profiles=" + PROFILES,
                            "-Dstore.port=" + URI.create(store.endpoint()).getPort(),
                            "-Dstore.token=" + store.token(),
                            "test");

            int cases = APPLICATIONS.split(",", -1).length * PROFILES.split(";", -1).length;
            assertThat(log).contains("Tests run: " + cases + ", Failures: 0, Errors: 0");
        }
    }
}
