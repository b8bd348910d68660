package io.concord.config;

import io.concord.embedded.EmbeddedConcord;
import io.smallrye.config.SmallRyeConfig;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.jspecify.annotations.Nullable;

/** An application on SmallRye Config, with a class loader of its own. It reads the entries below {@link #PREFIX}. */
record Application(URLClassLoader loader, SmallRyeConfig config) implements AutoCloseable {
    static final String PREFIX = "config/shop/";

    /** @param lines further lines of its {@code microprofile-config.properties} */
    static Application start(EmbeddedConcord store, Path directory, String... lines) throws IOException {
        var loader = install(store, directory, lines);
        return new Application(loader, ConfigProvider.getConfig(loader).unwrap(SmallRyeConfig.class));
    }

    static URLClassLoader install(EmbeddedConcord store, Path directory, String... lines) throws IOException {
        var home = Files.createTempDirectory(directory, "application");
        Files.writeString(
                Files.createDirectory(home.resolve("META-INF")).resolve("microprofile-config.properties"),
                "concord.client.endpoints=" + store.address() + "\nconcord.client.timeout-millis=20000\n"
                        + "concord.config.prefix=" + PREFIX + "\n" + String.join("\n", lines));
        return new URLClassLoader(new URL[] {home.toUri().toURL()}, Application.class.getClassLoader());
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(20))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    @Nullable String value(String name) {
        return config.getConfigValue(name).getValue();
    }

    List<String> list(String name) {
        return config.getValues(name, String.class);
    }

    @Override
    public void close() throws IOException {
        config.getConfigSources(ConcordConfigSource.class).forEach(source -> ((ConcordConfigSource) source).close());
        ConfigProviderResolver.instance().releaseConfig(config);
        loader.close();
    }
}
