package io.concord.cli.dev.keys;

import io.concord.cli.console.CommandFailure;
import io.concord.core.format.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;

/** The certificate authority of a cluster whose certificates and keys are PEM files (RFC 7468). */
public final class PemAuthority {
    private static final int LINE_LENGTH = 64;

    private final IssuedCertificate own;
    private final CertificateMaker maker;

    /** A certificate and its private key, both as PEM. */
    public record Pair(String certificate, String key, Instant end) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return certificate;
        }
    }

    private PemAuthority(IssuedCertificate own, CertificateMaker maker) {
        this.own = own;
        this.maker = maker;
    }

    public static PemAuthority create(String clusterName, Clock clock) {
        var maker = new CertificateMaker(clock);
        return new PemAuthority(maker.authority(clusterName), maker);
    }

    /**
     * Reads the files with the texts of {@link #pair}.
     *
     * @throws CommandFailure if a file is missing or damaged, or if the files do not belong together
     */
    public static PemAuthority read(Path certificate, Path key, Clock clock) {
        var privateKey = key(key);
        var maker = new CertificateMaker(clock);
        var own = certificates(certificate).stream()
                .map(one -> new IssuedCertificate(privateKey, one))
                .filter(one -> one.signed(maker.extended(one)))
                .max(Comparator.comparing(IssuedCertificate::end))
                .orElseThrow(() -> CommandFailure.local(
                        key + " is not the key of " + certificate + ". Restore both files from one backup"));
        return new PemAuthority(own, maker);
    }

    /** Returns the certificate and the key of the authority itself. */
    public Pair pair() {
        return pem(own);
    }

    /** Creates a key and a certificate for a member, which is valid for these DNS names and IP addresses, and for loopback. */
    public Pair issue(String nodeId, List<String> hosts) {
        return pem(maker.member(own, nodeId, hosts));
    }

    /** Returns whether the end of the authority would shorten a new certificate. */
    public boolean endsSoon() {
        return !own.isValidFor(CertificateMaker.MEMBER_VALIDITY, maker.clock().instant());
    }

    /** Returns this authority with a later end. Its old and its new certificate accept the same members. */
    public PemAuthority extended() {
        return new PemAuthority(maker.extended(own), maker);
    }

    private static Pair pem(IssuedCertificate issued) {
        try {
            return new Pair(
                    block("CERTIFICATE", issued.certificate().getEncoded()),
                    block("PRIVATE KEY", issued.key().getEncoded()),
                    issued.end());
        } catch (CertificateEncodingException e) {
            throw CommandFailure.local("this JDK cannot encode a certificate: " + e.getMessage(), e);
        }
    }

    /** Returns a key or a certificate in PEM format (RFC 7468). */
    static String block(String label, byte[] content) {
        var lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    private static List<X509Certificate> certificates(Path file) {
        try (var in = new ByteArrayInputStream(SavedText.pem(Files.readAllBytes(file)))) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (IOException | GeneralSecurityException e) {
            throw CommandFailure.unreadable("the certificate of the authority", file, e);
        }
    }

    private static PrivateKey key(Path file) {
        try {
            var encoded = Base64.getMimeDecoder().decode(SavedText.read(file).replaceAll("-----.*-----", ""));
            return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw CommandFailure.unreadable("the key of the authority", file, e);
        }
    }
}
