package io.concord.settings;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All settings of the client with default, bounds and description. A test compares them with {@code
 * docs/reference/client-configuration.md}.
 */
public enum ClientKey {
    ENDPOINTS(
            "concord.client.endpoints",
            "addresses of the cluster: `concord://h1:9443,h2:9443/`, `concord+http://h1:9080/`, or a "
                    + "list of `https://` and `http://` addresses; `concord:mem:NAME` or `concord:file:DIRECTORY` for an embedded store"),
    TOKEN(
            "concord.client.token",
            "bearer token, alone or with its header; prefer a file or a supplier, which can renew it"),
    TOKEN_FILE(
            "concord.client.token-file",
            "file with the token, alone or as a line `Authorization: Bearer …`; the client reads it "
                    + "again when it changes"),
    TOKEN_SUPPLIER(
            "concord.client.token-supplier", "a `TokenSupplier`: an object in the properties, or the name of a class"),
    OAUTH_TOKEN_URI(
            "concord.client.oauth.token-uri",
            "token endpoint of the identity provider; the client then gets its token by [client credentials](#client-credentials)"),
    OAUTH_CLIENT_ID("concord.client.oauth.client-id", "id of the application at the provider"),
    OAUTH_CLIENT_SECRET("concord.client.oauth.client-secret", "secret of the application"),
    OAUTH_CLIENT_SECRET_FILE(
            "concord.client.oauth.client-secret-file", "file with the secret; the client reads it for each new token"),
    OAUTH_SCOPE("concord.client.oauth.scope", "scopes to request, separated by blanks or commas"),
    OAUTH_AUDIENCE(
            "concord.client.oauth.audience", "the parameter `audience` of the request, which some providers need"),
    OAUTH_TRUSTSTORE(
            "concord.client.oauth.truststore",
            "PEM file with the certificates to trust for the provider; default: those of the JDK and of `concord.client.tls.truststore`"),
    TRUSTSTORE(
            "concord.client.tls.truststore",
            "trusted certificates: a PEM file or a key store; default: the certificates that the JDK " + "trusts"),
    TRUSTSTORE_TYPE("concord.client.tls.truststore-type", "`PEM`, `PKCS12` or `JKS`; default: from the file name"),
    TRUSTSTORE_PASSWORD("concord.client.tls.truststore-password", "password of the truststore"),
    KEYSTORE("concord.client.tls.keystore", "key store with the client's own certificate, if the cluster requires one"),
    KEYSTORE_TYPE("concord.client.tls.keystore-type", "`PKCS12` or `JKS`; default: from the file name"),
    KEYSTORE_PASSWORD("concord.client.tls.keystore-password", "password of the key store and of the key in it"),
    PROXY(
            "concord.client.proxy",
            "HTTP proxy between client and cluster, `host:port`; default: a direct connection, even if "
                    + "the JVM has `https.proxyHost`"),
    STANDING_CONNECTION(
            "concord.client.standing-connection",
            "`true` (default): requests share one connection that stays open (a WebSocket), which costs the "
                    + "servers less and needs DNS only to open; where a server or proxy does not support it, the "
                    + "client uses HTTP; `false`: each request is an HTTP request"),
    TIMEOUT_MILLIS(
            "concord.client.timeout-millis", 5_000, 1, 60_000, "time limit of an operation, including all retries"),
    CONNECT_TIMEOUT_MILLIS(
            "concord.client.connect-timeout-millis", 1_000, 1, 60_000, "time limit for connecting to one endpoint"),
    REQUESTS_IN_FLIGHT_MAX(
            "concord.client.requests-in-flight-max",
            2,
            1,
            64,
            "concurrent requests to one endpoint; further operations wait and share the next request. A "
                    + "higher value makes batches smaller, which costs throughput and helps on a slow network"),
    OPERATIONS_MAX(
            "concord.client.operations-max",
            10_000,
            1,
            1_000_000,
            "operations that wait or are in flight; further ones fail at once"),
    OPERATION_BYTES_MAX(
            "concord.client.operation-bytes-max",
            67_108_864,
            1_024,
            Integer.MAX_VALUE,
            "bytes of keys and values that wait or are in flight; further operations fail at once"),
    BATCH_OPERATIONS_MAX(
            "concord.client.batch-operations-max",
            500,
            1,
            4_096,
            "operations in one request; the server's limit is `concord.limits.batch-operations-max`"),
    BATCH_BYTES_MAX(
            "concord.client.batch-bytes-max",
            1_048_576,
            1_024,
            64 * 1_048_576,
            "bytes in one request, unless it has a single operation; the server's limit is "
                    + "`concord.limits.batch-bytes-max`"),
    SERIAL_FILTER(
            "concord.client.serial-filter",
            "additional classes that Java serialization may read, for example "
                    + "`com.acme.**;!com.acme.internal.*`; declared types and value types of the JDK are always "
                    + "allowed. A property that begins with `;` adds to the value of the other sources"),
    VALUE_FORMAT_PROVIDER(
            "concord.client.value-format-provider",
            "class name of a `ValueFormatProvider`, for your own value format; default: the one that "
                    + "`ServiceLoader` finds"),
    UNDECODABLE(
            "concord.client.undecodable",
            "result of reading an entry that this version of the application cannot decode: `error` "
                    + "(default) or `miss`"),
    COMPRESS_FROM_BYTES(
            "concord.client.compress-from-bytes",
            0,
            0,
            67_108_864,
            "size from which the values of caches are compressed; 0 for never. Older clients cannot read compressed values"),
    EXACT_KEYS(
            "concord.client.exact-keys",
            "classes or packages of local keys whose `equals` compares the class and all fields exactly, for example "
                    + "`com.acme.PriceKey,com.acme.keys.*`; such keys are evicted one by one"),
    REOPEN_CACHES(
            "concord.client.reopen-caches",
            "`true`: a cache that an operator or another JVM has deleted creates itself again, "
                    + "the default in Spring; `false` (default): its operations fail"),
    PRESET(
            "concord.client.preset",
            "`local`: the recommended settings for caches, which every single setting overrides; `none` (default): the defaults of this table"),
    ENABLE_STATISTICS(
            "concord.client.enable-statistics",
            "`true` (default with the preset): all caches count hits and misses; `false` (default otherwise): the configuration of each cache decides"),
    VALUES(
            "concord.client.values",
            "where cached methods and Hibernate keep their results: in the cluster (`shared`, the default), or in each instance (`local`)"),
    ON_UNAVAILABLE(
            "concord.client.on-unavailable",
            "what cached methods and Hibernate do in an outage: `fail` (default if shared), run the method (`miss`, default if local), run it but refuse changes (`rollback`), or answer from memory (`stale`)"),
    STALE_MAX_AGE(
            "concord.client.stale-max-age",
            "how long `stale` uses a value after it was last known to be current, such as `5s`; by default without a limit"),
    PUT_AFTER_MISS(
            "concord.client.put-after-miss",
            "whether a direct `put` that follows a miss of a local value may be a `change` (default), or is always a `load`"),
    CONTENTS(
            "concord.client.contents",
            "whether callers that may read a cache can look at its local keys and values: `visible` (default) or `private`"),
    CACHE_PREFIX(
            "concord.client.cache-prefix",
            "begins the namespace of each cache, such as `shop.`, so that applications do not share their caches and tags"),
    CACHE_NAMES(
            "concord.client.cache-names",
            "caches that JCache's `getCache` finds without `createCache`, separated by commas; `*` stands for any text"),
    IGNORE_FOREIGN_URI(
            "concord.client.ignore-foreign-uri",
            "`true`: a cache manager also opens with the URI of another provider's file, and ignores that file; `false` (default): the client refuses such a URI. The client always reads a file of Ehcache 3"),
    NEAR_CACHE(
            "concord.client.near-cache",
            "what `get` may read from the client's memory: nothing (`off`, the default), values that the "
                    + "cluster confirms as unchanged (`validated`: linearizable, saves bytes), values of "
                    + "limited age (`bounded`: saves requests), or values that the cluster recalls before they "
                    + "change (`coherent`: linearizable, saves requests)"),
    NEAR_CACHE_STALENESS_MILLIS(
            "concord.client.near-cache-staleness-millis",
            20_000,
            1,
            3_600_000,
            "maximum age of a value of a `bounded` near cache; use several times the server's "
                    + "`concord.watch.progress-millis`, or the cache has few hits"),
    NEAR_CACHE_ENTRIES_MAX(
            "concord.client.near-cache-entries-max",
            10_000,
            1,
            10_000_000,
            "entries that each near cache keeps, and each local cache without `max-entries`; rarely used ones make room"),
    NEAR_CACHE_BYTES_MAX(
            "concord.client.near-cache-bytes-max",
            67_108_864,
            1_024,
            Integer.MAX_VALUE,
            "approximate bytes of keys and values that each near cache keeps");

    /** The settings that choose the source of the token. They exclude each other. */
    static final List<ClientKey> TOKENS = List.of(TOKEN_SUPPLIER, TOKEN_FILE, TOKEN, OAUTH_TOKEN_URI);

    /** The settings for the client secret. They exclude each other. */
    static final List<ClientKey> SECRETS = List.of(OAUTH_CLIENT_SECRET_FILE, OAUTH_CLIENT_SECRET);

    /** Variables that {@code concord dev env} prints. */
    private static final String ENDPOINTS_VARIABLE = "CONCORD_ENDPOINTS";

    private static final String TOKEN_VARIABLE = "CONCORD_TOKEN";

    private final String key;
    private final long standard;
    private final long min;
    private final long max;
    private final String why;

    /** A text setting without a default. */
    ClientKey(String key, String why) {
        this(key, 0, 0, 0, why);
    }

    /** A numeric setting. */
    ClientKey(String key, long standard, long min, long max, String why) {
        this.key = key;
        this.standard = standard;
        this.min = min;
        this.max = max;
        this.why = why;
    }

    /** Returns the name of the property, for example {@code concord.client.timeout-millis}. */
    public String key() {
        return key;
    }

    /**
     * Returns the environment variables of this setting, for example {@code CONCORD_CLIENT_TIMEOUT_MILLIS}. The first one that is
     * set counts.
     */
    public List<String> variables() {
        var own = variable(key);
        // Spring Boot removes dashes.
        var boots = variable(key.replace("-", ""));
        return switch (this) {
            case ENDPOINTS -> List.of(own, ENDPOINTS_VARIABLE);
            case TOKEN -> List.of(own, TOKEN_VARIABLE);
            default -> own.equals(boots) ? List.of(own) : List.of(own, boots);
        };
    }

    /** Returns the default of a numeric setting. */
    public Optional<Long> standard() {
        return max == 0 ? Optional.empty() : Optional.of(standard);
    }

    /** Returns the description in Markdown. */
    public String why() {
        return why;
    }

    long min() {
        return min;
    }

    long max() {
        return max;
    }

    static Stream<ClientKey> all() {
        return Arrays.stream(values());
    }

    /** Returns the environment variable of a property as MicroProfile Config names it. */
    public static String variable(String property) {
        return property.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
    }
}
