package io.concord.jcache.operation;

/**
 * The result of an operation.
 *
 * @param revision the revision of its change; 0 if it changed nothing
 */
public record Done<R>(R result, long revision) {
    public static <R> Done<R> unchanged(R result) {
        return new Done<>(result, 0);
    }
}
