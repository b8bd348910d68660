package io.concord.it.fleet;

import io.concord.jcache.api.Outage;
import io.concord.spring.Fallback;
import java.util.stream.Stream;

/** The setting {@code on-unavailable} of an instance. */
public enum OnUnavailable {
    MISS,
    ROLLBACK;

    /** A release without {@code rollback} runs with {@code miss}, so the test shows its stale values. */
    Fallback fallback() {
        return Stream.of(Fallback.values())
                .filter(fallback -> fallback.name().equals(name()))
                .findAny()
                .orElse(Fallback.MISS);
    }

    /** Returns whether a change may throw this exception in an outage. */
    boolean explains(Throwable failure) {
        var cause = failure.getCause();
        return this == ROLLBACK && (Outage.isUnavailable(failure) || (cause != null && explains(cause)));
    }
}
