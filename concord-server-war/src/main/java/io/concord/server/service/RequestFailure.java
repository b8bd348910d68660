package io.concord.server.service;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.ProblemReason;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a request has no result, with the error code of the HTTP API. The message is for the client: it names what was
 * refused, the value, the rule and what to do. There is no stack trace, because this is an answer and not a defect.
 */
public class RequestFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final @Nullable ProblemReason reason;

    public RequestFailure(ErrorCode code, String message) {
        this(code, null, message);
    }

    public RequestFailure(ErrorCode code, @Nullable ProblemReason reason, String message) {
        super(message, null, false, false);
        this.code = code;
        this.reason = reason;
    }

    /** Returns the failure for a malformed request. */
    public static RequestFailure invalid(String message) {
        return new RequestFailure(ErrorCode.INVALID_REQUEST, message);
    }

    /** Returns the failure of a stage, without any {@code CompletionException} or {@code ExecutionException} around it. */
    public static Throwable causeOf(Throwable thrown) {
        boolean wraps = thrown instanceof CompletionException || thrown instanceof ExecutionException;
        return wraps && thrown.getCause() != null ? causeOf(thrown.getCause()) : thrown;
    }

    public final ErrorCode code() {
        return code;
    }

    public final Optional<ProblemReason> problemReason() {
        return Optional.ofNullable(reason);
    }
}
