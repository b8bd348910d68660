package io.concord.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.ConcordCachingProvider;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients with the JVM's real resolver. Each case runs in a JVM that finds host names in a file. The file is changed, removed, or
 * replaced by a pipe without a writer.
 */
@Tag("long")
class ResolverTest {
    private static final Duration LIMIT = Duration.ofSeconds(80);

    /** Longer than the time to live of a registration, and than two of its renewals. */
    private static final Duration OUTAGE = Duration.ofSeconds(26);

    /** More than the client has threads. */
    private static final int LISTS = 300;

    @ParameterizedTest
    @ValueSource(strings = {"fails", "is silent", "gives another address"})
    void a_client_keeps_its_promises_when_dns(String fault, @TempDir Path directory) throws Exception {
        var hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 one.test\n");
        var output = directory.resolve("output");

        var process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        ResolverTest.class.getName(),
                        hosts.toString(),
                        fault)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();

        try {
            var hasEnded = process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(hasEnded && process.exitValue() == 0)
                    .as(Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    /** @param arguments the file with the host names, and the fault */
    public static void main(String[] arguments) {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        int status = 1;
        try {
            var store = EmbeddedConcord.start();
            if (arguments[1].equals("gives another address")) {
                noTokenGoesToTheOldAddress(store, Path.of(arguments[0]));
            } else {
                connectedClientsGoOn(store, Path.of(arguments[0]), arguments[1].equals("is silent"));
            }
            status = 0;
        } catch (Exception | AssertionError e) {
            e.printStackTrace(System.out);
        } finally {
            // Some threads still wait for DNS.
            Runtime.getRuntime().halt(status);
        }
    }

    private static void connectedClientsGoOn(EmbeddedConcord store, Path hosts, boolean isSilent) throws Exception {
        var relay = new SilentRelay(store.endpoint());
        var address = "concord+http://one.test:" + relay.port();
        var client = Concord.builder().endpoints(address).token(store.token()).connect();
        var properties = new Properties();
        properties.setProperty("concord.client.token", store.token());
        var cache = new ConcordCachingProvider()
                .getCacheManager(URI.create(address), null, properties)
                .createCache("users", new MutableConfiguration<String, String>());
        var states = new CopyOnWriteArrayList<ConnectionState>();
        var changes = new CopyOnWriteArrayList<String>();
        client.services().register(new Instance("cart", "127.0.0.1", 80));
        client.watch("flags/", change -> changes.add(change.key()));
        await().atMost(LIMIT).until(() -> {
            int before = relay.requests();
            cache.put("alice", "1");
            client.entries().put("users/alice", "1");
            return relay.requests() == before;
        });
        client.onConnectionState(states::add);

        Files.delete(hosts);
        if (isSilent) {
            assertThat(new ProcessBuilder("mkfifo", hosts.toString()).start().waitFor())
                    .isZero();
        }

        for (long end = System.nanoTime() + OUTAGE.toNanos(); System.nanoTime() - end < 0; ) {
            var lists = Stream.generate(() -> client.entries().listAsync("users/"))
                    .limit(LISTS)
                    .toList();
            assertThat(lists.stream().map(CompletableFuture::join)).allMatch(list -> list.size() == 1);
            assertThat(client.entries().list("services/cart/")).hasSize(1);
            assertThat(cache.iterator().next().getKey()).isEqualTo("alice");
            client.locks().acquire("nightly", Duration.ofSeconds(5)).close();
        }
        client.entries().put("flags/a", "on");
        await().atMost(LIMIT).until(() -> changes.contains("flags/a"));
        assertThat(states).containsExactly(ConnectionState.CONNECTED);
    }

    /** Each HTTP request has the token. The client has open connections to the old address. */
    private static void noTokenGoesToTheOldAddress(EmbeddedConcord store, Path hosts) throws Exception {
        var old = new SilentRelay(store.endpoint());
        var next = new SilentRelay(store.endpoint(), InetAddress.getByName("127.0.0.2"), old.port());
        var entries = Concord.builder()
                .endpoints("http://one.test:" + old.port())
                .token(store.token())
                .timeout(Duration.ofSeconds(3))
                .setting("concord.client.standing-connection", "false")
                .connect()
                .entries();
        // The first request of a new JVM can take longer than the timeout.
        await().atMost(LIMIT).ignoreExceptions().until(() -> entries.put("a", "1") > 0);
        int before = old.requests();

        Files.writeString(hosts, "");
        assertThatExceptionOfType(UnavailableException.class)
                .isThrownBy(() -> entries.get("a"))
                .withMessageContaining("cannot be resolved");
        Files.writeString(hosts, "127.0.0.2 one.test\n");
        entries.put("a", "2");

        assertThat(old.requests()).isEqualTo(before);
        assertThat(next.requests()).isPositive();
    }
}
