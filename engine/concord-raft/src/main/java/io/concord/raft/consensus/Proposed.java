package io.concord.raft.consensus;

import org.jspecify.annotations.Nullable;

/**
 * The result of a proposed membership change.
 *
 * @param index index of the new entry; 0 if the change was refused or is in force already
 * @param refusal why the change was refused; null if it was not
 */
public record Proposed(long index, @Nullable String refusal) {
    static Proposed at(long index) {
        return new Proposed(index, null);
    }

    /** Returns the result of a change that is in force already. */
    static Proposed nothing() {
        return new Proposed(0, null);
    }

    static Proposed refused(String why) {
        return new Proposed(0, why);
    }
}
