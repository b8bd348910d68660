package io.concord.core.model;

/**
 * The limits of the formats, in UTF-8 bytes where the name says bytes. They are constants of the state machine and not
 * configuration, because replicas must agree on what is valid. A server may configure lower limits for the requests that it
 * accepts.
 */
public final class Limits {
    public static final int KEY_BYTES_MAX = 1024;
    public static final int NAMESPACE_BYTES_MAX = 255;
    public static final int CONTENT_TYPE_BYTES_MAX = 255;
    public static final int REQUEST_ID_BYTES_MAX = 255;

    /** Maximum size of an issuer, and of a subject. */
    public static final int AUTHOR_BYTES_MAX = 1024;

    /** Maximum number of tags of one entry. */
    public static final int TAGS_MAX = 8;

    public static final int TAG_BYTES_MAX = 128;

    public static final int VALUE_BYTES_CEILING = 64 * 1024 * 1024;
    public static final int PRECONDITION_REVISIONS_MAX = 64;

    /** The latest valid time: the last millisecond of the year 9999. Adding a time to live to it does not overflow. */
    public static final long TIME_MILLIS_MAX = 253_402_300_799_999L;

    /** Maximum time to live: 100 years. */
    public static final long TTL_MILLIS_MAX = 3_155_760_000_000L;

    /** Maximum number of comparisons in one transaction, and of steps in each of its branches. */
    public static final int TRANSACTION_STEPS_MAX = 4096;

    /** Maximum number of entries that one range read within a transaction returns. */
    public static final int RANGE_ENTRIES_MAX = 10_000;

    /**
     * Approximate size limit of the entries that one range read within a transaction returns. The first entry is always returned.
     */
    public static final int RANGE_BYTES_MAX = 4 * 1024 * 1024;

    /** Approximate size limit of the answer to one transaction, and to one batch. */
    public static final int ANSWER_BYTES_MAX = 16 * 1024 * 1024;

    /** Maximum number of writes in one batch, which is one entry of the log. */
    public static final int BATCH_WRITES_MAX = 4096;

    public static final int NAMESPACES_MAX = 10_000;
    public static final int LEASES_MAX = 1_000_000;

    public static final int REVOCATIONS_MAX = 10_000;

    /** Maximum number of tokens issued by Concord that have not expired, including revoked ones. */
    public static final int TOKENS_MAX = 10_000;

    /** Maximum number of signing keys for tokens: the current one, and retired ones whose tokens have not all expired. */
    public static final int SIGNING_KEYS_MAX = 16;

    /** Maximum lifetime of a token issued by Concord: 366 days. */
    public static final long TOKEN_SECONDS_MAX = 31_622_400;

    public static final int RULES_MAX = 1_000;

    /** Maximum number of grantees of one rule, and of its grants. */
    public static final int RULE_PARTS_MAX = 100;

    /** Maximum total size of all names and patterns of one rule. */
    public static final int RULE_BYTES_MAX = 16 * 1024;

    public static final int KEY_PATTERN_BYTES_MAX = 2048;
    public static final int GROUP_BYTES_MAX = 255;

    public static final int REASON_BYTES_MAX = 1024;
    public static final int HISTORY_POLICIES_MAX = 256;

    /** Maximum number of changes in the history. It bounds the time of a command that drops or reschedules all of them. */
    public static final int HISTORY_CHANGES_MAX = 250_000;

    /** Maximum number of changes that the history keeps of one commit. The keys of a larger one lose their history. */
    public static final int HISTORY_COMMIT_CHANGES_MAX = 50_000;

    /** Maximum number of entries that one undo, import, copy or move changes. A moved entry counts twice. */
    public static final int EDIT_CHANGES_MAX = 20_000;

    /** Maximum total size of the values that one undo, copy or move writes. */
    public static final int EDIT_BYTES_MAX = 64 * 1024 * 1024;

    /** Maximum number of entries in one request for an import. */
    public static final int IMPORT_ENTRIES_MAX = 10_000;

    /** Maximum total size of the keys, values, content types and tags in one request for an import. A single entry may be larger. */
    public static final int IMPORT_BYTES_MAX = 8 * 1024 * 1024;

    private Limits() {}

    /** Returns the time to live if it is valid: 1 ms to {@link #TTL_MILLIS_MAX}. */
    public static long requireTtl(String name, long ttlMillis) {
        if (ttlMillis < 1 || ttlMillis > TTL_MILLIS_MAX) {
            throw new InvalidValueException(
                    name + " is " + ttlMillis + " ms; it must be between 1 and " + TTL_MILLIS_MAX);
        }
        return ttlMillis;
    }

    /** Returns the time if it is valid in a command: 0 to {@link #TIME_MILLIS_MAX} since the epoch. */
    public static long requireTime(long timeMillis) {
        if (timeMillis < 0 || timeMillis > TIME_MILLIS_MAX) {
            throw new InvalidValueException(
                    "time is " + timeMillis + " ms; it must be between 0 and " + TIME_MILLIS_MAX);
        }
        return timeMillis;
    }
}
