package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.embedded.EmbeddedConcord;
import jakarta.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The embedded server as a {@link Host}. Its tokens are Concord's own. It must log nothing unless a test expects it. */
public final class EmbeddedHost extends Host implements AutoCloseable {
    private final EmbeddedConcord store;
    private final EmbeddedLog log;
    private final Map<TokenGroup, String> tokens = new ConcurrentHashMap<>();

    private EmbeddedHost(EmbeddedConcord store, EmbeddedLog log) {
        this.store = store;
        this.log = log;
    }

    /** Starts an empty store with the settings of the {@link SharedCluster}. */
    static EmbeddedHost start() {
        return start(EmbeddedConcord.builder());
    }

    /** Starts a store with the settings of the {@link SharedCluster} and those of the builder. */
    static EmbeddedHost start(EmbeddedConcord.Builder builder) {
        var store = builder.setting("concord.watch.progress-millis", SharedCluster.PROGRESS_MILLIS)
                .setting("concord.auth.clock-skew-seconds", "0")
                .setting("concord.request.timeout-millis", Clusters.REQUEST_TIMEOUT_MILLIS)
                .start();
        return new EmbeddedHost(store, EmbeddedLog.of(store));
    }

    /** Lets a server create a token, with the token of an administrator. */
    public static String createToken(
            URI endpoint, String administrator, String subject, TokenGroup group, Duration validity) {
        var body = Json.createObjectBuilder()
                .add("name", subject)
                .add("groups", Json.createArrayBuilder(group.claims()))
                .add("lifetime", validity.toSeconds() + "s");
        try {
            var created = new Client(endpoint, administrator)
                    .sendJson("POST", "/v1/tokens", body.build().toString());
            assertThat(created.statusCode()).as(Client.text(created)).isEqualTo(201);
            return Client.json(created).getString("token");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    EmbeddedConcord store() {
        return store;
    }

    /** Returns the lines that the server has logged at INFO or above since the last call. */
    List<String> takeLog() {
        return log.take();
    }

    URI endpoint() {
        return URI.create(store.endpoint());
    }

    /** Returns a client with the token of {@code alice}. */
    Client client(TokenGroup group) {
        return new Client(endpoint(), token(group));
    }

    @Override
    public List<URI> endpoints() {
        return List.of(endpoint());
    }

    @Override
    public String token(String subject, TokenGroup group, Duration validity) {
        return createToken(endpoint(), store.token(), subject, group, validity);
    }

    @Override
    String token(TokenGroup group) {
        return tokens.computeIfAbsent(group, same -> token("alice", group, Duration.ofDays(1)));
    }

    @Override
    URI endpoint(String nodeId) {
        return endpoint();
    }

    /** Stops the server, and fails if it has logged lines that the test has not taken. */
    @Override
    public void close() {
        try (log) {
            store.close();
        }
        assertThat(takeLog()).as("the log of the embedded server").isEmpty();
    }
}
