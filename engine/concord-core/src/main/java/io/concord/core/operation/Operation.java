package io.concord.core.operation;

/**
 * The operation of a write, independent of its author and time: a {@link DataOperation}, or administration. The types of
 * administration are in {@code io.concord.core.command}, which clients do not have.
 */
public interface Operation {
    /** Returns whether the operation can make the state larger. A full store refuses such operations. */
    default boolean grows() {
        return false;
    }
}
