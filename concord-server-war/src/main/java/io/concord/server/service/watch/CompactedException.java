package io.concord.server.service.watch;

import io.concord.core.protocol.ErrorCode;
import io.concord.server.service.RequestFailure;

/** The recent commits do not reach back to the requested revision. */
public final class CompactedException extends RequestFailure {
    private static final long serialVersionUID = 1L;

    private final long oldestRevision;

    CompactedException(long askedRevision, long oldestRevision) {
        super(
                ErrorCode.COMPACTED,
                "the changes since revision " + askedRevision
                        + " are no longer in the recent commits, which begin at revision " + oldestRevision
                        + "; read the data again and watch from the revision after that answer's");
        this.oldestRevision = oldestRevision;
    }

    /** Returns the oldest revision from which a watch can begin. */
    public long oldestRevision() {
        return oldestRevision;
    }
}
