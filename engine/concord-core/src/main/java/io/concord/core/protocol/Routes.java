package io.concord.core.protocol;

/** The paths of the HTTP interface, version 1. */
public final class Routes {
    /** One entry: {@code /v1/kv/{key}}, or {@code /v1/kv?key=} for a key that cannot be part of a path. */
    public static final String KV = "/v1/kv";

    /** A stream of changes, as Server-Sent Events or as binary frames; also {@code /v1/namespaces/{namespace}/watch}. */
    public static final String WATCH = "/v1/watch";

    /** Many operations in one request, in the binary format of {@link io.concord.core.protocol.batch.BatchCodec}. */
    public static final String BATCH = "/v1/batch";

    /** A WebSocket that carries many batches, see {@link io.concord.core.protocol.batch.ConnectionRequest}. */
    public static final String CONNECTION = "/v1/connection";

    /**
     * All namespaces. One namespace is {@code /v1/namespaces/{namespace}}, and its entries are at {@code /kv} below it. Entries
     * of the default namespace are also at {@link #KV}.
     */
    public static final String NAMESPACES = "/v1/namespaces";

    /** The caches with their instances, hit rates and settings. */
    public static final String CACHES = "/v1/caches";

    /** Takes the counts and settings that an instance of an application reports for its caches. */
    public static final String CACHE_REPORTS = "/v1/caches/reports";

    /** Atomic transactions: comparisons, and the steps for each result. */
    public static final String TRANSACTIONS = "/v1/txn";

    /** Reads one entry like {@link #KV} with a key in the query, and never a range. */
    public static final String VALUE = "/v1/value";

    /** The versions of a key or a prefix. These routes take the key in the query, because a key may end in any text. */
    public static final String HISTORY = "/v1/history";

    public static final String HISTORY_POLICIES = "/v1/history/policies";
    public static final String DIFF = "/v1/diff";
    public static final String UNDO = "/v1/undo";
    public static final String IMPORT = "/v1/import";
    public static final String COPY = "/v1/copy";
    public static final String MOVE = "/v1/move";

    /** The feature flags. These routes take the name of a flag in the query, because it may contain slashes. */
    public static final String FLAGS = "/v1/flags";

    /** Evaluates all flags by OpenFeature's remote evaluation protocol; one flag is at {@code /{flag}} below it. */
    public static final String OFREP_FLAGS = "/ofrep/v1/evaluate/flags";

    /** The request of Spring Cloud Config Server. A label can follow, and the route is also below each namespace. */
    public static final String CONFIG_SERVER = "/v1/config-server/{application}/{profiles}";

    /** All leases; one lease is {@code /v1/leases/{id}}. */
    public static final String LEASES = "/v1/leases";

    /** One lock, with the callers that hold it or wait for it. */
    public static final String LOCK = "/v1/locks/{name}";

    /** One semaphore: a lock that several callers can hold at the same time. */
    public static final String SEMAPHORE = "/v1/semaphores/{name}";

    /** One election: a lock whose holder has a value. */
    public static final String ELECTION = "/v1/elections/{name}";

    /** The instances of all services; those of one service are at {@code /v1/services/{name}}. */
    public static final String SERVICES = "/v1/services";

    /** The instances of all services as targets for Prometheus; those of one service are at {@code /{name}} below it. */
    public static final String PROMETHEUS_TARGETS = "/v1/prometheus/targets";

    /** All tokens that Concord issued; one token is {@code /v1/tokens/{id}}. */
    public static final String TOKENS = "/v1/tokens";

    /** The keys that sign tokens of Concord; one key is {@code /v1/tokens/keys/{id}}. */
    public static final String TOKEN_KEYS = "/v1/tokens/keys";

    /** All revocations of tokens; one revocation is {@code /v1/tokens/revocations/{id}}. */
    public static final String REVOCATIONS = "/v1/tokens/revocations";

    /** All access rules; one rule is {@code /v1/rules/{name}}. */
    public static final String RULES = "/v1/rules";

    /** Explains whether an identity has a permission, and why. */
    public static final String AUTHZ_EXPLAIN = "/v1/authz/explain";

    /** The caller and all its permissions. */
    public static final String AUTHZ_SELF = "/v1/authz/self";

    /**
     * The entries with a tag in all namespaces: {@code /v1/tags/{tag}}, or {@code /v1/tags?tag=} for a tag that cannot be part of
     * a path.
     */
    public static final String TAGS = "/v1/tags";

    /**
     * The outcome of a write, by its {@link Headers#IDEMPOTENCY_KEY}: {@code /v1/requests/{id}}, or {@code /v1/requests?id=} for
     * an id that cannot be part of a path.
     */
    public static final String REQUESTS = "/v1/requests";

    /** Role, term, indices and sizes of the cluster as the answering node sees them. */
    public static final String CLUSTER_STATUS = "/v1/cluster/status";

    /** The members of the cluster. */
    public static final String CLUSTER_MEMBERS = "/v1/cluster/members";

    /** The results of the answering node's checks of itself and of its connections to the other members. */
    public static final String CLUSTER_DIAGNOSIS = "/v1/cluster/diagnosis";

    /** The condition of all members, with the findings of {@code concord doctor}. */
    public static final String CLUSTER_CHECKUP = "/v1/cluster/checkup";

    /** Makes the answering node write a snapshot. */
    public static final String CLUSTER_SNAPSHOT = "/v1/cluster/snapshot";

    /** Moves leadership to another member. */
    public static final String CLUSTER_HAND_OVER = "/v1/cluster/hand-over";

    /** Switches the cluster to the newest formats that all members can read. */
    public static final String CLUSTER_FINISH_UPGRADE = "/v1/cluster/finish-upgrade";

    /** Returns a backup of the whole store. */
    public static final String CLUSTER_BACKUP = "/v1/cluster/backup";

    /** Begins a restore; its parts and its end are below {@code /v1/cluster/restore/{id}}. */
    public static final String CLUSTER_RESTORE = "/v1/cluster/restore";

    /** Makes tokens of a backup valid again. */
    public static final String CLUSTER_RESTORE_TOKENS = "/v1/cluster/restore-tokens";

    private Routes() {}
}
