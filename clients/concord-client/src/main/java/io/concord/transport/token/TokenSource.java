package io.concord.transport.token;

import io.concord.settings.ClientSettings;
import io.concord.settings.TokenOrigin;
import io.concord.transport.runtime.ClientThreads;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Provides the token for the next request. Thread-safe. */
public interface TokenSource {
    /** Returns the token; empty if requests carry none. Fails with the reason if the token is not available now. */
    CompletableFuture<Optional<String>> current();

    /**
     * Reports that the server rejected a token. Returns whether there may be another one now. Does not wait.
     *
     * @param rejected the token that was sent
     */
    boolean renew(Optional<String> rejected);

    /** Stops or continues the requests to an identity provider. */
    default void setSuspended(boolean suspended) {}

    /** Ends any work in the background. */
    default void close() {}

    /** Returns the source that the settings name. */
    static TokenSource of(ClientSettings settings, ClientThreads threads) {
        var origin = settings.token();
        if (origin instanceof TokenOrigin.ClientCredentials credentials) {
            // Less than the timeout, so that the failure of an operation names the provider.
            return RenewedToken.of(
                    credentials,
                    settings.tls(),
                    threads,
                    settings.transport().timeout().dividedBy(2));
        }
        if (origin instanceof TokenOrigin.Fixed fixed) {
            return constant(Optional.of(fixed.token()));
        }
        if (origin instanceof TokenOrigin.InFile inFile) {
            return new TokenFile(inFile.file(), System::nanoTime);
        }
        if (origin instanceof TokenOrigin.Supplied supplied) {
            return new SuppliedToken(supplied.supplier(), threads.callbacks());
        }
        return constant(Optional.empty());
    }

    static TokenSource constant(Optional<String> token) {
        return immediate(() -> token);
    }

    /** Returns a source that calls the supplier in the caller's thread, and has no substitute for a rejected token. */
    static TokenSource immediate(Supplier<Optional<String>> token) {
        return new TokenSource() {
            @Override
            public CompletableFuture<Optional<String>> current() {
                return CompletableFuture.completedFuture(token.get());
            }

            @Override
            public boolean renew(Optional<String> rejected) {
                return false;
            }
        };
    }
}
