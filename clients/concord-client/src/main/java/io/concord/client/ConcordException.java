package io.concord.client;

import io.concord.transport.Failure;
import org.jspecify.annotations.Nullable;

/** Signals that the cluster did not carry out a request as asked. The subclass says whether anything was changed. */
public abstract sealed class ConcordException extends RuntimeException
        permits RefusedException, UnavailableException, IndeterminateException {
    private static final long serialVersionUID = 1;

    ConcordException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    static ConcordException of(Failure failure) {
        return switch (failure.effect()) {
            case REFUSED -> new RefusedException(failure.code(), failure.message());
            case UNAVAILABLE -> new UnavailableException(failure.message(), null);
            case INDETERMINATE -> new IndeterminateException(failure.message(), null);
        };
    }
}
