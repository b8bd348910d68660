package io.concord.client;

import io.concord.client.internal.ConcordClient;
import io.concord.settings.ClientKey;
import io.concord.settings.ClientSettings;
import io.concord.spi.TokenCallback;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.function.Supplier;

/**
 * Connects to a cluster. Settings that are not given here come from the environment variables and from {@code concord.properties}
 * on the class path.
 */
public final class ConcordBuilder {
    private final Properties properties = new Properties();

    ConcordBuilder() {}

    /** Sets the addresses of the cluster, such as {@code https://h1:9443,https://h2:9443}, or of an embedded store. */
    public ConcordBuilder endpoints(String addresses) {
        return set(ClientKey.ENDPOINTS, addresses);
    }

    /** Sets the bearer token. Prefer a file or a supplier, which can renew it. */
    public ConcordBuilder token(String token) {
        return set(ClientKey.TOKEN, token);
    }

    /** Sets the file that contains the token. The client reads it again when it changes. */
    public ConcordBuilder tokenFile(Path file) {
        return set(ClientKey.TOKEN_FILE, file.toString());
    }

    /** Sets a function that returns the token. The client calls it at first, and again when the cluster rejects the token. */
    public ConcordBuilder token(Supplier<String> supplier) {
        return set(ClientKey.TOKEN_SUPPLIER, (TokenCallback) supplier::get);
    }

    /** Sets the file with the certificates to trust, as PEM or as a key store. */
    public ConcordBuilder truststore(Path file) {
        return set(ClientKey.TRUSTSTORE, file.toString());
    }

    /** Sets the time limit of an operation, including all retries (default: 5 seconds). */
    public ConcordBuilder timeout(Duration timeout) {
        return set(ClientKey.TIMEOUT_MILLIS, String.valueOf(timeout.toMillis()));
    }

    /** Sets any other setting of the client, such as {@code concord.client.proxy}. */
    public ConcordBuilder setting(String key, String value) {
        properties.setProperty(key, value);
        return this;
    }

    private ConcordBuilder set(ClientKey key, Object value) {
        properties.put(key.key(), value);
        return this;
    }

    /**
     * Connects. Does not wait for the cluster.
     *
     * @throws IllegalArgumentException if a setting is invalid; the message lists all problems
     */
    public Concord connect() {
        var context = Thread.currentThread().getContextClassLoader();
        var loader = context == null ? ConcordBuilder.class.getClassLoader() : context;
        var settings = ClientSettings.read(ClientSettings.DEFAULT_URI, properties, loader);
        return ConcordClient.connect(settings, new PackageAccess());
    }
}
