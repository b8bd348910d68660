package io.concord.transport;

import io.concord.settings.TokenOrigin;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Provides the token for the next request. Thread-safe. */
interface TokenSource {
    /** Returns the token; empty if requests carry none. Fails with the reason if the token is not available now. */
    CompletableFuture<Optional<String>> current();

    /**
     * Reports that the server rejected a token. Returns whether there may be another one now. Does not wait.
     *
     * @param rejected the token that was sent
     */
    boolean renew(Optional<String> rejected);

    /**
     * Returns the source that the settings name.
     *
     * @param executor runs application code, if the token comes from there
     */
    static TokenSource of(TokenOrigin origin, Executor executor, LongSupplier nanoTime) {
        if (origin instanceof TokenOrigin.Fixed fixed) {
            return constant(Optional.of(fixed.token()));
        }
        if (origin instanceof TokenOrigin.InFile inFile) {
            return new TokenFile(inFile.file(), nanoTime);
        }
        if (origin instanceof TokenOrigin.Supplied supplied) {
            return new SuppliedToken(supplied.supplier(), executor);
        }
        return constant(Optional.empty());
    }

    static TokenSource constant(Optional<String> token) {
        var known = CompletableFuture.completedFuture(token);
        return new TokenSource() {
            @Override
            public CompletableFuture<Optional<String>> current() {
                return known;
            }

            @Override
            public boolean renew(Optional<String> rejected) {
                return false;
            }
        };
    }
}
