package io.concord.server.certificates;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * A private key with its certificate chain.
 *
 * @param chain the certificate of the key, followed by those of the authorities that signed it; never empty
 */
public record Credentials(PrivateKey key, List<X509Certificate> chain) {
    private static final String ALIAS = "own";
    private static final int PROBE_BYTES = 32;

    public Credentials {
        chain = List.copyOf(chain);
    }

    /** Describes the certificate without the key, so that this may be logged. */
    @Override
    public String toString() {
        return "certificate of " + own().getSubjectX500Principal() + ", signed by " + own().getIssuerX500Principal()
                + ", valid until " + describedEnd();
    }

    /** Returns the time from which the certificate is valid. */
    // Justification: the JDK returns the times of a certificate as java.util.Date.
    @SuppressWarnings("JavaUtilDate")
    public Instant begin() {
        return own().getNotBefore().toInstant();
    }

    /** Returns the earliest end of the certificates in the chain. */
    public Instant end() {
        return Chains.end(Chains.firstToEnd(chain));
    }

    /** Returns {@link #end} for messages, with the authority if its certificate ends first. */
    String describedEnd() {
        var first = Chains.firstToEnd(chain);
        return end() + (first.equals(own()) ? "" : ", the end of " + first.getSubjectX500Principal() + " in its chain");
    }

    /**
     * Returns whether the certificate has begun, and neither it nor its issuer has ended. Higher authorities do not count, because
     * clients can know a path around an expired one.
     */
    public boolean isValidAt(Instant now) {
        return !now.isBefore(begin())
                && chain.stream().limit(2).map(Chains::end).noneMatch(now::isAfter);
    }

    /**
     * Finds the chain of a key among certificates in any order.
     *
     * @throws CertificateFileException if the key belongs to none of them
     */
    static Credentials of(PrivateKey key, List<X509Certificate> certificates) throws CertificateFileException {
        var chain = Chains.build(
                certificates, certificate -> !Chains.isIssuer(certificate, certificates) && matches(key, certificate));
        if (chain.isEmpty()) {
            throw new CertificateFileException("the private key does not belong to the certificate of "
                    + certificates.get(0).getSubjectX500Principal());
        }
        return new Credentials(key, chain);
    }

    /** Returns the key and the chain in the format that the container reads. */
    KeyStore toKeyStore(char[] password) throws GeneralSecurityException {
        var store = Pkcs12.empty();
        store.setKeyEntry(ALIAS, key, password, chain.toArray(new X509Certificate[0]));
        return store;
    }

    private X509Certificate own() {
        return chain.get(0);
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate) {
        var algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        var probe = new byte[PROBE_BYTES];
        new SecureRandom().nextBytes(probe);
        try {
            var signing = Signature.getInstance(algorithm);
            signing.initSign(key);
            signing.update(probe);
            var verifying = Signature.getInstance(algorithm);
            verifying.initVerify(certificate.getPublicKey());
            verifying.update(probe);
            return verifying.verify(signing.sign());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
