package io.concord.raft.storage;

import java.util.List;

/**
 * The entries that were cut off the log at start because they had never been synced. None of them was ever acknowledged.
 *
 * @param notes sentences for the operator; empty if nothing was cut off
 * @param firstIndex index of the first entry that was cut off, even if it was incomplete; 0 if nothing was cut off
 * @param bytes number of bytes that were cut off
 */
public record RecoveryReport(List<String> notes, long firstIndex, long bytes) {
    static final RecoveryReport NOTHING = new RecoveryReport(List.of(), 0, 0);

    public RecoveryReport {
        notes = List.copyOf(notes);
    }
}
