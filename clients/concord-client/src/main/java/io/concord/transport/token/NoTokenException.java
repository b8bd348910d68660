package io.concord.transport.token;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Signals that the identity provider gave no token. The message is complete and contains no secret. */
public final class NoTokenException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isRefusal;
    private final Duration pause;

    NoTokenException(String message) {
        this(message, false, Duration.ZERO);
    }

    NoTokenException(String message, boolean isRefusal, Duration pause) {
        super(message);
        this.isRefusal = isRefusal;
        this.pause = pause;
    }

    /** Returns whether the provider has refused the request, and would refuse it again. */
    public boolean isRefusal() {
        return isRefusal;
    }

    /** Returns how long the provider has asked the client to wait. */
    Duration pause() {
        return pause;
    }

    /** Finds this exception among the causes of a failure. */
    public static Optional<NoTokenException> in(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(NoTokenException.class::isInstance)
                .map(NoTokenException.class::cast)
                .findFirst();
    }
}
