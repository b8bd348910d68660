package io.concord.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The address of a store in this JVM is enough: the application needs no token and starts no server. */
class EmbeddedAddressTest {
    private static final String ADDRESS = "concord:mem:configuration";

    @AfterEach
    void close() {
        EmbeddedConcord.at(ADDRESS).close();
    }

    @Test
    void a_property_follows_an_entry_of_the_store_at_the_address(@TempDir Path directory) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("META-INF")).resolve("microprofile-config.properties"),
                "concord.client.endpoints=" + ADDRESS + "\nconcord.config.prefix=config/shop/");
        try (var application = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            var config = ConfigProviderResolver.instance()
                    .getBuilder()
                    .forClassLoader(application)
                    .addDefaultSources()
                    .addDiscoveredSources()
                    .build();

            try (var concord = Concord.builder().endpoints(ADDRESS).connect()) {
                concord.entries().put("config/shop/greeting", "hello");
            }

            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(config.getOptionalValue("greeting", String.class))
                            .contains("hello"));
            new ConcordConfigSourceProvider()
                    .getConfigSources(application)
                    .forEach(source -> ((ConcordConfigSource) source).close());
        }
    }
}
