package io.concord.core.protocol;

/** The names of the HTTP headers that Concord uses, except those that HTTP itself defines. */
public final class Headers {
    /** Revision of the whole store to which the answer refers. */
    public static final String REVISION = "Concord-Revision";

    /** Revision that created the entry. */
    public static final String CREATE_REVISION = "Concord-Create-Revision";

    /** Number of times the entry has been written since its creation, from 1. */
    public static final String VERSION = "Concord-Version";

    /**
     * Author of the last write to the entry: the subject of the writer's token, percent-encoded where it is not visible ASCII.
     */
    public static final String AUTHOR = "Concord-Author";

    /** Number of entries that a delete removed. */
    public static final String DELETED = "Concord-Deleted";

    /** Revision of the entry that a write replaced or removed, if the answer contains its value. */
    public static final String PREVIOUS_REVISION = "Concord-Previous-Revision";

    /** Number of entries in the range of a streamed answer. */
    public static final String COUNT = "Concord-Count";

    /** The id of the lease that the entry is attached to; the entry expires with it. */
    public static final String LEASE = "Concord-Lease";

    /**
     * The tags of an entry, if it has any: in ascending order, separated by commas, each percent-encoded like {@link #AUTHOR}.
     */
    public static final String TAGS = "Concord-Tags";

    /** {@code true} if a retried write had already been applied; the answer is the outcome of the first attempt. */
    public static final String REPLAYED = "Concord-Replayed";

    /**
     * The id of a write: however often it is retried with this id, it is applied at most once. If the caller sends no id, the
     * server generates one. Every answer to a write contains the id.
     */
    public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    /**
     * The latest time at which a write may be applied, by the caller's clock (RFC 3339). Without this header, the server counts
     * the timeout from the moment at which it reads the request.
     */
    public static final String DEADLINE = "Concord-Deadline";

    /**
     * The lock that the caller must hold for its write to be carried out: name and token, such as {@code nightly;17}, or {@code
     * elections/shop;17} for an election.
     */
    public static final String FENCE = "Concord-Fence";

    /** The reason for a write, which the history keeps: UTF-8, in which any byte may be percent-encoded. */
    public static final String REASON = "Concord-Reason";

    /** The id of the last event that a watcher received (WHATWG HTML §9.2). The watch continues after that revision. */
    public static final String LAST_EVENT_ID = "Last-Event-ID";

    /**
     * In a request, the id of the only cluster that may carry it out, or {@code *} for any. In the answer to such a request, the id
     * of the node's cluster.
     */
    public static final String CLUSTER = "Concord-Cluster";

    private Headers() {}
}
