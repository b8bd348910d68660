package io.concord.tck;

import io.concord.cli.dev.cluster.LaunchOptions;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.cluster.ServerCertificates;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import io.concord.client.Concord;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Starts a store before the first test of a JVM. The client finds it through a {@code concord.properties} on the class path. The
 * property {@code tck.store} selects it: {@code embedded} is a store in this JVM, and {@code cluster} three servers with TLS. They
 * stop when the JVM ends, whatever the result of the tests.
 */
public final class StoreStarter implements LauncherSessionListener {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration TOKEN_VALIDITY = Duration.ofHours(1);
    private static final Path DATA = Path.of("target", "clusters", "tck").toAbsolutePath();
    private static final Path CLASS_PATH = Path.of("target", "test-classes").toAbsolutePath();

    /** A cache without declared types needs a filter for the classes that it may contain. */
    private static final String CLASSES_OF_UNTYPED_CACHES = "domain.*";

    private static final String CIPHER = "TLS_CHACHA20_POLY1305_SHA256";

    private static @Nullable LocalCluster cluster;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        switch (System.getProperty("tck.store", "")) {
            case "embedded" -> startEmbedded();
            case "cluster" -> start(Path.of(System.getProperty("liberty.home")));
            default -> {}
        }
    }

    /** The store stays open. Otherwise it would stop and start whenever the TCK closes its last cache manager. */
    private static void startEmbedded() {
        var settings = new Properties();
        settings.setProperty(
                "concord.client.endpoints",
                EmbeddedConcord.at("concord:mem:tck").address());
        write(settings);
    }

    private static synchronized void start(Path libertyHome) {
        if (cluster != null) {
            return;
        }
        try {
            delete(DATA);
            Files.createDirectories(DATA.getParent());
            var started = new LocalCluster(
                    new ClusterLayout("tck", new FreePorts().nodes(3), DATA, libertyHome),
                    LaunchOptions.NONE.withJvmArguments(
                            "-XX:TieredStopAtLevel=1",
                            // With the quick compiler, AES-GCM is slow.
                            "-Djdk.tls.client.cipherSuites=" + CIPHER,
                            "-Djdk.tls.server.cipherSuites=" + CIPHER));
            cluster = started;
            Runtime.getRuntime().addShutdownHook(new Thread(started::close, "stop-cluster"));
            started.startAllAndAwaitReady(START_TIMEOUT);
            writeSettings(started);
            awaitFirstAnswer();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The first request loads the classes for TLS, tokens and batches. That takes seconds while other modules run their tests. */
    private static void awaitFirstAnswer() {
        try (var concord = Concord.builder().timeout(Duration.ofMinutes(1)).connect()) {
            concord.entries().get("first");
        }
    }

    private static void writeSettings(LocalCluster cluster) throws IOException, GeneralSecurityException {
        var truststore = ServerCertificates.writeTrusted(cluster, DATA.resolve("nodes.pem"));
        var settings = new Properties();
        settings.setProperty("concord.client.endpoints", ServerCertificates.endpoints(cluster));
        settings.setProperty("concord.client.tls.truststore", truststore.toString());
        settings.setProperty("concord.client.token", cluster.tokens().mint("tck", TokenGroup.ADMIN, TOKEN_VALIDITY));
        write(settings);
    }

    private static void write(Properties settings) {
        settings.setProperty("concord.client.serial-filter", CLASSES_OF_UNTYPED_CACHES);
        try (var out = Files.newOutputStream(CLASS_PATH.resolve("concord.properties"))) {
            settings.store(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (var files = Files.walk(directory)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
