package io.concord.raft.storage;

import io.concord.core.format.FormatException;

/**
 * Thrown if the data on disk is not what was written there. The message names the file, the place, the damage and what to do. The
 * member must not start, because it may have forgotten what it promised.
 */
public final class StorageDamagedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    StorageDamagedException(String file, String what) {
        super(
                file + ": " + what
                        + ". This node must not run with this data: it may have lost what it acknowledged. Stop it,"
                        + " move its data directory away and start it with an empty one (concord.cluster.bootstrap=false). It"
                        + " copies everything from its peers as a learner. The leader or 'concord member replace' gives it its vote back");
    }

    /** Reports a file that does not follow its format: it is damaged, or another release wrote it. */
    StorageDamagedException(String file, FormatException e) {
        this(
                file,
                e.getMessage()
                        + (e.isOfNewerRelease()
                                ? ". If a newer release has run here, start that release; otherwise the file is damaged"
                                : ""));
    }
}
