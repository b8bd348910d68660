package io.concord.telemetry;

import java.time.Duration;
import java.util.Optional;

/**
 * An operation that has ended. It has neither keys nor values.
 *
 * @param kind the kind of the operation
 * @param namespace empty if the operation is not bound to one namespace, like a transaction, a lease or a lock
 * @param duration includes the time in the client's queue, all retries, and a wait for a lock
 * @param outcome how the operation has ended
 */
public record OperationEvent(Kind kind, Optional<String> namespace, Duration duration, Outcome outcome) {
    /** The kind of an operation. Later releases can add kinds. */
    public enum Kind {
        /** Reads one entry, or checks that it exists. */
        GET,
        /** Reads a page of entries or keys, or counts them. */
        LIST,
        /** Stores an entry. */
        PUT,
        /** Deletes one entry or many. */
        DELETE,
        /** Changes a counter. */
        INCREMENT,
        /** Changes a time to live. */
        TOUCH,
        /** Evicts local values of a cache in all instances. */
        EVICT,
        /** Commits a transaction, or a write under a lock or with a reason. */
        TRANSACTION,
        /** Creates or deletes a namespace, or opens a cache. */
        NAMESPACE,
        /** Grants, renews, reads or revokes a lease. */
        LEASE,
        /** Acquires, renews or releases a lock, a permit of a semaphore, or a leadership. */
        LOCK,
        /** Registers or removes an instance of a service. */
        SERVICE,
        /** Reads, configures or purges the history. */
        HISTORY,
        /** Imports, copies or moves entries, or undoes a change. */
        EDIT,
    }

    /** The result of an operation. */
    public enum Outcome {
        /** The cluster has answered. That includes an absent entry and a condition that does not hold. */
        SUCCEEDED,
        /** The cluster has refused the operation. Nothing has changed. */
        REFUSED,
        /** Nothing has changed, and a retry is safe. */
        UNAVAILABLE,
        /** The outcome is unknown. */
        INDETERMINATE
    }
}
