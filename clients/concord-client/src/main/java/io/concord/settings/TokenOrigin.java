package io.concord.settings;

import io.concord.jcache.api.TokenSupplier;
import java.nio.file.Path;

/** The source of the bearer token. Its text never shows the token. */
public sealed interface TokenOrigin {

    /** No token is configured: requests carry none. */
    record None() implements TokenOrigin {}

    /** The token itself, as a setting. */
    record Fixed(String token) implements TokenOrigin {
        @Override
        public String toString() {
            return "Fixed[…]";
        }
    }

    /** A file that holds the token. */
    record InFile(Path file) implements TokenOrigin {}

    /** The application's {@link TokenSupplier}. */
    record Supplied(TokenSupplier supplier) implements TokenOrigin {
        @Override
        public String toString() {
            return "Supplied[" + supplier.getClass().getName() + "]";
        }
    }
}
