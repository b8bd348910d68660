package io.concord.core.doctor;

import java.util.Locale;

/** All checks of health, in the order of the report of {@code concord doctor}. */
public enum Check {
    /** Whether an endpoint answers, and how fast. */
    ANSWER,
    /** Whether all endpoints belong to one cluster. Only a problem is reported. */
    CLUSTER,
    /** Whether two processes have the id of one member. Only a problem is reported. */
    PROCESS,
    /** Whether there is a leader, and whether all members name the same one. */
    LEADER,
    /** How many voters a member can reach. */
    QUORUM,
    /** Whether a member is a voter. */
    VOTE,
    /** How many committed entries a member has not applied yet. */
    LAG,
    /** Whether a member applies what the leader has committed. Only a problem is reported. */
    PROGRESS,
    /** Whether a member has stopped itself, and whether all members have the same state. */
    STATE,
    /** Whether a member can connect to the cluster port of another member. */
    PORT,
    /** Round-trip time of a small message between two members. */
    ROUND_TRIP,
    /** Difference between a clock and those of the members. */
    CLOCK,
    /** Time to sync the log to disk. */
    FSYNC,
    /** Free space on the disk of the data directory. */
    DISK,
    /** Size of the log files. */
    LOG,
    /** Memory that the store uses without evictable caches, as a share of its limit. */
    MEMORY,
    /** Whether a namespace refuses writes, or looks like a cache that cannot make room. Also the loans to near caches. */
    NAMESPACE,
    /** Time until the certificate of a port expires. */
    CERTIFICATE,
    /** Whether a connected application uses a token that expires soon. Only a warning is reported. */
    TOKEN,
    /** Time since a member last read the keys of the identity provider. */
    PROVIDER_KEYS,
    /** Whether the server that hosts a member lacks a protection. Only a problem is reported. */
    PROTECTION,
    /** Whether a member has lost an aid that needs private fields of Open Liberty. Only a warning is reported. */
    OPEN_LIBERTY,
    /** Versions of Concord and Java that the members run. */
    VERSION;

    /** Returns the name for tables and JSON, such as {@code round-trip}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
