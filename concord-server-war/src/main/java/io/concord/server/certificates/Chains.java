package io.concord.server.certificates;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Builds a certificate chain from certificates in any order. */
// Justification: the JDK returns the times of a certificate as java.util.Date.
@SuppressWarnings("JavaUtilDate")
final class Chains {
    /** Chooses between certificates of one key. A cross-signed authority satisfies more clients than its self-signed form. */
    private static final Comparator<X509Certificate> PREFERENCE = Comparator.comparing(Chains::isValid)
            .thenComparing(one -> !hasSigned(one, one))
            .thenComparing(Chains::end);

    private Chains() {}

    /** Returns the own certificate and its issuers, in order and without any other; empty if no certificate is the own one. */
    static List<X509Certificate> build(List<X509Certificate> all, Predicate<X509Certificate> isOwn) {
        var chain = new ArrayList<X509Certificate>();
        var next = all.stream().filter(isOwn).max(PREFERENCE);
        while (next.isPresent()) {
            var last = next.get();
            chain.add(last);
            next = all.stream()
                    .filter(one -> chain.stream().noneMatch(known -> haveOneOwner(known, one)) && hasSigned(one, last))
                    .max(PREFERENCE);
        }
        return chain;
    }

    /** Returns whether a certificate has signed one for another key. The key of such an authority is not that of a server. */
    static boolean isIssuer(X509Certificate certificate, List<X509Certificate> all) {
        return all.stream()
                .anyMatch(one -> !one.getPublicKey().equals(certificate.getPublicKey()) && hasSigned(certificate, one));
    }

    static X509Certificate firstToEnd(List<X509Certificate> chain) {
        return Collections.min(chain, Comparator.comparing(Chains::end));
    }

    static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    private static boolean haveOneOwner(X509Certificate one, X509Certificate other) {
        return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
                && one.getPublicKey().equals(other.getPublicKey());
    }

    private static boolean isValid(X509Certificate certificate) {
        var now = Instant.now();
        return !now.isBefore(certificate.getNotBefore().toInstant()) && !now.isAfter(end(certificate));
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
