package io.concord.telemetry;

/** Gets the operations that a client has sent to the cluster, one at a time. Its own calls of that client are operations, too. */
@FunctionalInterface
public interface OperationListener {
    /** Gets an operation that has ended. */
    void onOperation(OperationEvent operation);

    /** Gets the number of operations that this listener has missed since the last such call, because 8,192 others were waiting for it. */
    default void onDropped(long count) {}
}
