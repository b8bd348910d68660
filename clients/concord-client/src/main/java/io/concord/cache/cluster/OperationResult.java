package io.concord.cache.cluster;

/**
 * The result of an operation.
 *
 * @param revision the revision of its change; 0 if it changed nothing
 */
public record OperationResult<R>(R result, long revision) {
    public static <R> OperationResult<R> unchanged(R result) {
        return new OperationResult<>(result, 0);
    }
}
