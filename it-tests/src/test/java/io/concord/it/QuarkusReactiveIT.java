package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the application in {@code src/quarkus-reactive}, which has Hibernate Reactive and no JDBC driver. */
@Tag("long")
@BesideSharedCluster
class QuarkusReactiveIT {
    @Test
    void entities_are_written_and_cached_and_the_build_names_the_limits(@TempDir Path directory) throws Exception {
        var project = QuarkusShops.project("quarkus-reactive", directory);
        var log = project.build("package");

        assertThat(log)
                .contains("does not see the sessions", "@CacheResult of shop.Catalog.suspending", "Return a Uni");
        try (var database = new Postgres();
                var shops = new QuarkusShops("quarkus-reactive")) {
            var shop = shops.start(
                    project,
                    "-Dquarkus.datasource.reactive.url=" + database.url().substring("jdbc:".length()));
            shop.awaitAnswer("add/tea");
            assertThat(shop.get("read/tea")).isEqualTo("old 1").isEqualTo(shop.get("read/tea"));

            shop.get("change/tea/new");

            assertThat(shop.get("read/tea")).isEqualTo("new 2");
        }
    }
}
