package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.protocol.Routes;
import io.concord.jcache.operation.Exceptions;
import io.concord.settings.ClientSettings;
import io.concord.settings.ClusterAddress;
import io.concord.settings.TlsSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A connected client does not notice that DNS fails, or that it stops answering. Runs in a JVM that finds host names
 * in a file, which is then removed, and replaced by a pipe without a writer.
 */
@Tag("long")
class DnsOutageTest {
    /** Longer than the pause between two requests for the status of an endpoint, which need DNS. */
    private static final Duration OUTAGE = Duration.ofSeconds(6);

    /** More than the client has threads. */
    private static final int LISTS = 300;

    /** Fewer, because each list needs a TLS handshake. */
    private static final int TLS_LISTS = 10;

    private static final long TIMEOUT_SECONDS = 120;

    @ParameterizedTest
    @CsvSource({"true, http", "false, https", "true, https"})
    void operations_succeed_while_dns_does_not_answer(boolean standing, String scheme, @TempDir Path directory)
            throws Exception {
        var hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 one.test\n127.0.0.1 other.test\n");
        var output = directory.resolve("output");

        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djdk.net.hosts.file=" + hosts,
                        "-Dsun.net.inetaddr.ttl=0",
                        "-Dsun.net.inetaddr.negative.ttl=0",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DnsOutageTest.class.getName(),
                        hosts.toString(),
                        Boolean.toString(standing),
                        scheme)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        try {
            assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
                    .as(() -> "the client has stopped: " + read(output))
                    .isTrue();
            assertThat(process.exitValue()).as(() -> read(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static String read(Path output) {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param arguments the file with the host names, whether the client has a standing connection, and the scheme */
    public static void main(String[] arguments) {
        int status = 1;
        try {
            run(Path.of(arguments[0]), Boolean.parseBoolean(arguments[1]), arguments[2]);
            status = 0;
        } catch (Exception | AssertionError e) {
            e.printStackTrace(System.out);
        } finally {
            // Some threads still wait for DNS.
            Runtime.getRuntime().halt(status);
        }
    }

    private static void run(Path hosts, boolean standing, String scheme) throws Exception {
        var certificates = TestCertificates.make(hosts.resolveSibling(""), "dns:one.test,dns:other.test");
        var server = scheme.equals("https")
                ? SocketServer.startTls(new FakeStore(), certificates.serverContext())
                : SocketServer.start(new FakeStore());
        int port = server.address().endpoints().get(0).getPort();
        var address = new ClusterAddress(Stream.of("one.test", "other.test")
                .map(host -> URI.create(scheme + "://" + host + ":" + port))
                .toList());
        var trust = new TlsSettings.Store(certificates.pem(), TlsSettings.PEM, Optional.empty());
        var client = HttpStoreConnection.open(
                settings(address, new TlsSettings(Optional.of(trust), Optional.empty()), standing), Exceptions::of);
        do {
            increment(client);
        } while (standing && server.byConnection() == 0);

        int atOnce = scheme.equals("https") ? TLS_LISTS : LISTS;
        Files.delete(hosts);
        useDuringOutage(client, port, atOnce);
        assertThat(new ProcessBuilder(List.of("mkfifo", hosts.toString()))
                        .start()
                        .waitFor())
                .isZero();
        useDuringOutage(client, port, atOnce);

        int before = server.byConnection();
        server.hangUp();
        do {
            increment(client);
        } while (standing && server.byConnection() == before);
    }

    /** Sends operations, which take the standing connection if there is one, and lists, which always go by HTTP. */
    private static void useDuringOutage(HttpStoreConnection client, int port, int atOnce) {
        for (long end = System.nanoTime() + OUTAGE.toNanos(); System.nanoTime() - end < 0; ) {
            var lists = Stream.generate(() -> client.send(Request.get("a list", Routes.KV)))
                    .limit(atOnce)
                    .toList();
            increment(client);
            assertThat(lists.stream().map(CompletableFuture::join))
                    .allMatch(host -> host.matches("\"(one|other)\\.test:" + port + "\""));
        }
    }

    private static ClientSettings settings(ClusterAddress address, TlsSettings tls, boolean standing) {
        var plain = ClientSettings.of(address);
        return new ClientSettings(
                plain.address(),
                plain.token(),
                tls,
                plain.transport(),
                plain.values(),
                plain.near(),
                plain.proxy(),
                standing,
                Map.of(),
                Optional.empty());
    }

    private static void increment(StoreConnection client) {
        var counter = new EntryName(Namespace.DEFAULT, new Key("counter"));
        client.write(new DataOperation.Increment(counter, 1, 0, Expiry.never()))
                .toCompletableFuture()
                .join();
    }
}
