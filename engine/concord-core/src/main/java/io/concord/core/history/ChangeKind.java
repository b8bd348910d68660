package io.concord.core.history;

/** The effect of a commit on an entry. The formats store the position of a constant, so the order must stay. */
public enum ChangeKind {
    CREATED,
    UPDATED,
    DELETED,
    EXPIRED;

    public boolean removes() {
        return this == DELETED || this == EXPIRED;
    }
}
