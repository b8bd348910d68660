package io.concord.transport.runtime;

import io.concord.core.protocol.ErrorCode;

/**
 * The failure of an operation. Each client converts it to its own exceptions, because those of JCache extend a class that an
 * application without JCache does not have.
 *
 * @param effect whether anything was changed
 * @param code stable code of the failure, as in a problem document
 * @param message for people
 */
public record Failure(ErrorCode.Effect effect, String code, String message) {

    public static Failure refused(String code, String message) {
        return new Failure(ErrorCode.Effect.REFUSED, code, message);
    }

    public static Failure unavailable(String message) {
        return new Failure(ErrorCode.Effect.UNAVAILABLE, ErrorCode.UNAVAILABLE.code(), message);
    }

    public static Failure indeterminate(String message) {
        return new Failure(ErrorCode.Effect.INDETERMINATE, ErrorCode.TIMEOUT.code(), message);
    }
}
