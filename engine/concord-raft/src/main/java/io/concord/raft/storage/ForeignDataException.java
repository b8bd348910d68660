package io.concord.raft.storage;

import java.io.IOException;

/** Thrown if a directory has the data of another member. */
public final class ForeignDataException extends IOException {
    private static final long serialVersionUID = 1L;

    ForeignDataException(String message) {
        super(message);
    }
}
