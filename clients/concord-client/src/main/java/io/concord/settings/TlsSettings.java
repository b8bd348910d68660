package io.concord.settings;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The trusted certificates, and the client's own one. The files are read again for each new connection.
 *
 * @param truststore empty to trust the authorities that the JDK trusts
 * @param keystore empty for a client without a certificate
 */
public record TlsSettings(Optional<Store> truststore, Optional<Store> keystore) {
    /** The defaults: the authorities that the JDK trusts, and no client certificate. */
    public static final TlsSettings STANDARD = new TlsSettings(Optional.empty(), Optional.empty());

    /** The type of a file that holds certificates as text. */
    public static final String PEM = "PEM";

    /**
     * A file of certificates.
     *
     * @param type {@link #PEM} or one that {@link java.security.KeyStore#getInstance(String)} knows
     * @param password of the file; empty if it has none
     */
    public record Store(Path file, String type, Optional<String> password) {
        /** Returns the file and its type, but not the password. */
        @Override
        public String toString() {
            return "Store[" + file + ", " + type + "]";
        }
    }
}
