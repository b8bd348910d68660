package io.concord.core.state;

/**
 * The progress of a restore.
 *
 * @param sequence the number of the next part
 * @param entries the number of entries that have arrived
 * @param deadlineMillis when the restore is abandoned unless another part arrives, in the cluster's time
 */
public record RestoreProgress(long id, long sequence, long entries, long deadlineMillis) {
    static RestoreProgress of(PendingRestore restore) {
        return new RestoreProgress(
                restore.id(), restore.sequence(), restore.tally().totals().entries(), restore.deadlineMillis());
    }
}
