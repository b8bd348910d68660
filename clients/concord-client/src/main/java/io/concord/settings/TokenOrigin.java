package io.concord.settings;

import io.concord.spi.TokenCallback;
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

    /** The application's {@link TokenCallback}. */
    record Supplied(TokenCallback supplier) implements TokenOrigin {
        @Override
        public String toString() {
            return "Supplied[" + supplier.getClass().getName() + "]";
        }
    }
}
