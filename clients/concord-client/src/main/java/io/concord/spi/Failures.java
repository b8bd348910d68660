package io.concord.spi;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Unwraps the failures of futures, for the client and its adapters. */
public final class Failures {
    private Failures() {}

    /** Returns the exception that a future has failed with. */
    public static Throwable cause(Throwable failure) {
        boolean wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
        return wraps && failure.getCause() != null ? cause(failure.getCause()) : failure;
    }
}
