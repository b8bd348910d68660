package io.concord.cache.cluster;

/**
 * The result of a write of one entry.
 *
 * @param changed whether it changed the entry: its precondition held and there was something to change
 * @param revision the revision of the store to which the result applies
 * @param version the version of the written entry; 0 if none was written
 * @param before the previous entry, or the current one if the precondition did not hold; also absent if it was not requested
 */
public record WriteResult<V>(boolean changed, long revision, long version, EntryState<V> before) {
    /** Returns the result of an operation that consists of this write. */
    public <R> OperationResult<R> as(R result) {
        return new OperationResult<>(result, changed ? revision : 0);
    }
}
