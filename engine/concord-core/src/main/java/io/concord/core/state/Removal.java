package io.concord.core.state;

import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Entry;
import io.concord.core.model.Namespace;

/** The reason for which entries are removed. It determines their events. */
enum Removal {
    DELETED,
    DELETED_QUIETLY,
    EXPIRED;

    static Removal deletion(boolean quiet) {
        return quiet ? DELETED_QUIETLY : DELETED;
    }

    ChangeEvent event(Namespace namespace, Entry previous, long revision) {
        return this == EXPIRED
                ? new ChangeEvent.EntryExpired(namespace, previous, revision)
                : new ChangeEvent.EntryDeleted(namespace, previous, revision, this == DELETED_QUIETLY);
    }
}
