package io.concord.cli.dev.keys;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/**
 * A certificate and the private key that belongs to it.
 *
 * @param key the private key
 * @param certificate the signed certificate with the public key
 */
record IssuedCertificate(PrivateKey key, X509Certificate certificate) {
    /** Returns whether this key signed the other certificate. */
    boolean signed(IssuedCertificate other) {
        try {
            other.certificate.verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns whether the certificate is still valid after this time has passed. */
    boolean isValidFor(Duration time, Instant now) {
        return end().isAfter(now.plus(time));
    }

    // Justification: the JDK returns the end of a certificate as a java.util.Date.
    @SuppressWarnings("JavaUtilDate")
    Instant end() {
        return certificate.getNotAfter().toInstant();
    }
}
