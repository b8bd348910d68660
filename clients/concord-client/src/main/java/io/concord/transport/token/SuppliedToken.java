package io.concord.transport.token;

import io.concord.core.protocol.client.BearerToken;
import io.concord.spi.TokenCallback;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A token from application code, which is called for the first request and again after a token was rejected. */
final class SuppliedToken implements TokenSource {
    private final TokenCallback supplier;
    private final Executor executor;
    private @Nullable CompletableFuture<Optional<String>> current;

    SuppliedToken(TokenCallback supplier, Executor executor) {
        this.supplier = supplier;
        this.executor = executor;
    }

    @Override
    public synchronized CompletableFuture<Optional<String>> current() {
        if (current == null || current.isCompletedExceptionally()) {
            var asked = new CompletableFuture<Optional<String>>();
            current = asked;
            executor.execute(() -> ask(asked));
        }
        return current;
    }

    @Override
    public synchronized boolean renew(Optional<String> rejected) {
        if (current != null
                && current.isDone()
                && !current.isCompletedExceptionally()
                && current.join().equals(rejected)) {
            current = null;
        }
        return true;
    }

    // Justification: whatever application code throws means that there is no token.
    @SuppressWarnings("IllegalCatch")
    private void ask(CompletableFuture<Optional<String>> asked) {
        try {
            var token = supplier.token();
            var read = token == null ? Optional.<String>empty() : BearerToken.read(token);
            if (read.isPresent()) {
                asked.complete(read);
            } else {
                asked.completeExceptionally(
                        new IOException("the token supplier must return one token of visible ASCII characters"));
            }
        } catch (Throwable failure) {
            asked.completeExceptionally(new IOException("the token supplier failed: " + failure, failure));
        }
    }
}
