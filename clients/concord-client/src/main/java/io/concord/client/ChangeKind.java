package io.concord.client;

/** The effect of a commit on an entry. */
public enum ChangeKind {
    CREATED,
    UPDATED,
    DELETED,
    /** The time to live or the lease of the entry has ended. */
    EXPIRED
}
