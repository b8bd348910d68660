package io.concord.cli.dev.keys;

import java.security.SecureRandom;
import java.util.Base64;

/** Creates secrets of 256 random bits: letters, digits, {@code -} and {@code _}. */
public final class RandomSecret {
    private static final int BYTES = 32;

    private RandomSecret() {}

    public static String make() {
        var bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
