package io.concord.core.protocol;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The stable {@code code} of an {@code application/problem+json} body (RFC 9457), with its HTTP status and what it says about the
 * effect of the request.
 */
public enum ErrorCode {
    INVALID_REQUEST(400, Effect.REFUSED, "The request is malformed"),
    INVALID_KEY(400, Effect.REFUSED, "The key is not valid"),
    UNAUTHORIZED(401, Effect.REFUSED, "A valid bearer token is required"),
    TOKEN_REVOKED(401, Effect.REFUSED, "The token has been revoked"),
    FORBIDDEN(403, Effect.REFUSED, "The token does not allow this"),
    NOT_FOUND(404, Effect.REFUSED, "The requested resource does not exist"),
    METHOD_NOT_ALLOWED(405, Effect.REFUSED, "The path does not support this method"),
    NOT_ACCEPTABLE(406, Effect.REFUSED, "The answer is not available in a form that the caller accepts"),
    CONFLICT(409, Effect.REFUSED, "The state of the cluster does not allow this now"),
    UPGRADE_UNFINISHED(409, Effect.REFUSED, "The upgrade of the cluster is not finished"),
    COMPACTED(410, Effect.REFUSED, "The revision is no longer known"),
    PRECONDITION_FAILED(412, Effect.REFUSED, "The entry does not meet the precondition"),
    LOCK_LOST(412, Effect.REFUSED, "The caller does not hold the lock any more"),
    TOO_LARGE(413, Effect.REFUSED, "The value is too large"),
    UNSUPPORTED_MEDIA_TYPE(415, Effect.REFUSED, "The content type is not valid"),
    NOT_A_NUMBER(409, Effect.REFUSED, "The value is not a number that can be incremented"),
    LOCK_HELD(409, Effect.REFUSED, "Another caller holds the lock"),
    LEASE_NOT_FOUND(404, Effect.REFUSED, "The lease does not exist"),
    NAMESPACE_NOT_FOUND(404, Effect.REFUSED, "The namespace does not exist"),
    REQUEST_ID_REUSED(422, Effect.REFUSED, "The request id was already used for another operation"),
    TOO_MANY_REQUESTS(429, Effect.UNAVAILABLE, "The caller or the node has reached a limit"),
    INTERNAL(500, Effect.INDETERMINATE, "The server failed with an internal error"),
    CLUSTER_NOT_READY(503, Effect.UNAVAILABLE, "The cluster has no leader"),
    UNAVAILABLE(503, Effect.UNAVAILABLE, "The node cannot serve the request now"),
    TIMEOUT(504, Effect.INDETERMINATE, "The outcome is unknown"),
    STORAGE_FULL(507, Effect.REFUSED, "A storage limit has been reached");

    /** The effect of a failed request. */
    public enum Effect {
        /** The state or the rules did not allow the request. The same request gets the same answer. */
        REFUSED,
        /** Nothing happened; a retry is safe. */
        UNAVAILABLE,
        /** The request may have been carried out. Retry only with the same request id. */
        INDETERMINATE;

        /** Returns the effect that a problem document names; empty if it is not known. */
        public static Optional<Effect> of(String text) {
            return Arrays.stream(values())
                    .filter(effect -> effect.text().equals(text))
                    .findFirst();
        }

        /** Returns the effect as a problem document names it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final Set<ErrorCode> OF_THE_STORE = Set.of(
            NOT_FOUND,
            NAMESPACE_NOT_FOUND,
            LEASE_NOT_FOUND,
            NOT_A_NUMBER,
            LOCK_HELD,
            PRECONDITION_FAILED,
            LOCK_LOST,
            REQUEST_ID_REUSED);

    private final int status;
    private final Effect effect;
    private final String title;

    ErrorCode(int status, Effect effect, String title) {
        this.status = status;
        this.effect = effect;
        this.title = title;
    }

    /** Returns the error with this {@code code}; empty if this release does not know it. */
    public static Optional<ErrorCode> of(String code) {
        return Arrays.stream(values())
                .filter(known -> known.code().equals(code))
                .findFirst();
    }

    /** Returns the {@code code} of the body, such as {@code precondition-failed}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public int status() {
        return status;
    }

    public Effect effect() {
        return effect;
    }

    public String title() {
        return title;
    }

    /**
     * Returns whether the store itself refuses requests with this code. The store takes into account what earlier attempts with
     * the same request id have done. After any other refusal, the outcome of earlier attempts remains unknown.
     */
    public boolean isOfTheStore() {
        return OF_THE_STORE.contains(this);
    }
}
