package io.concord.it;

import static org.awaitility.Awaitility.await;

import io.concord.cache.cluster.Exceptions;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.settings.ClientSettings;
import io.concord.transport.HttpStoreConnection;
import io.concord.transport.StoreConnection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests with clients that have a standing connection. */
abstract class StandingClients {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    final Host host;

    @TempDir
    private Path directory = Path.of("");

    StandingClients(Host host) {
        this.host = host;
    }

    /** Returns the address at which clients reach a node. */
    abstract URI endpoint(String node);

    /** Returns how many standing connections a node has opened. */
    abstract double handshakes(String node) throws IOException;

    /** Returns a client of one node whose connection stands. */
    final HttpStoreConnection connected(String node, Path token) throws IOException {
        return connected(node, settings(List.of(node), token, true));
    }

    final HttpStoreConnection connected(String node, ClientSettings settings) throws IOException {
        var before = handshakes(node);
        var client = HttpStoreConnection.open(settings, Exceptions::of);
        await().atMost(TIMEOUT).until(() -> {
            increment(client);
            return handshakes(node) > before;
        });
        return client;
    }

    final ClientSettings settings(List<String> nodes, Path token, boolean standing) {
        var properties = new Properties();
        properties.setProperty(
                "concord.client.endpoints",
                nodes.stream().map(node -> endpoint(node).toString()).collect(Collectors.joining(",")));
        properties.setProperty("concord.client.token-file", token.toString());
        properties.setProperty("concord.client.standing-connection", Boolean.toString(standing));
        // Longer than the failover from a killed leader takes on a busy machine.
        properties.setProperty("concord.client.timeout-millis", "30000");
        return ClientSettings.read(
                ClientSettings.DEFAULT_URI, properties, getClass().getClassLoader());
    }

    final Path minted(String subject) throws IOException {
        return token(host.token(subject, TokenGroup.WRITER, Duration.ofHours(1)));
    }

    final Path token(String token) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "token", ""), token);
    }

    static EntryName name(String key) {
        return new EntryName(Namespace.DEFAULT, new Key("standing/" + key));
    }

    static DataOperation.Change put(EntryName at, byte[] value, Precondition precondition) {
        return new DataOperation.Put(
                at, Value.of(value, "application/octet-stream"), precondition, Expiry.never(), false);
    }

    static long increment(StoreConnection client) {
        var reply = client.write(new DataOperation.Increment(name("counter"), 1, 0, Expiry.never()));
        return ((DataOutcome.Incremented) outcome(reply)).value();
    }

    /** Writes an entry and returns who the server says has written it. */
    static String author(StoreConnection client) {
        increment(client);
        var found = (DataOutcome.Found) outcome(client.read(new BatchOperation.Get(name("counter"), false)));
        return found.entry().orElseThrow().author().subject();
    }

    static Outcome outcome(CompletionStage<Reply> reply) {
        return reply.toCompletableFuture().join().outcome();
    }
}
