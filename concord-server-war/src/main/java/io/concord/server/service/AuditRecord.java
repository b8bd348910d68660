package io.concord.server.service;

import io.concord.core.access.Verb;
import io.concord.core.model.Author;
import io.concord.core.model.RequestId;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Outcome;

/**
 * Receives what one request asks for, for the audit log. The code that decides about permissions calls it, so there is no
 * separate list of what to record. Thread-safe.
 */
public interface AuditRecord {
    /** Ignores all calls. */
    AuditRecord NONE = new AuditRecord() {};

    /**
     * Records that the caller has a permission that the request needs, or lacks it. Called before the request has any effect.
     *
     * @throws RequestFailure if the caller has the permission, but the request must be recorded and cannot be
     */
    default void decided(Verb verb, boolean granted) {}

    /**
     * Records that the request takes a lock away from its holder. Such a request is recorded with all settings. Called before the
     * write is submitted. Does not block.
     */
    default void takesLock(Author holder, long token) {}

    /** Records that the request only keeps loans or a subscription alive, or is a report. Idle clients send those, so only refusals are reported. */
    default void keepsLoans() {}

    /** Records that an operator evicts from a cache, sets its maximum age, or looks at local values. Such a request is recorded with all settings. */
    default void controlsCache() {}

    /** Records that the key in a request for a cache is not private. Otherwise the record leaves it out. */
    default void namesVisibleKey() {}

    /** Records that a write is on its way to the log. */
    default void submitted(RequestId requestId, Operation operation) {}

    /** Records the outcome of a write; not called if the outcome is unknown. */
    default void settled(RequestId requestId, Outcome outcome) {}
}
