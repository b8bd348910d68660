package io.concord.cli.dev.keys;

import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** Creates X.509 certificates with EC keys on P-256: one for an authority, and those of members, which the authority signs. */
record CertificateMaker(Clock clock) {
    static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);
    static final Duration MEMBER_VALIDITY = Duration.ofDays(825);

    /** Certificates are valid from this long before their creation, in case the clock of the machine is set back. */
    private static final Duration BACKDATED = Duration.ofHours(1);

    private static final int SERIAL_BITS = 127;

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Creates an authority that can sign certificates of members, but not of other authorities. */
    IssuedCertificate authority(String clusterName) {
        return selfSigned(
                new Party(new X500Principal("CN=Authority of the Concord cluster " + clusterName), newKeys()));
    }

    /** Creates a new certificate with the name and the key of an authority. */
    IssuedCertificate extended(IssuedCertificate authority) {
        return selfSigned(Party.of(authority));
    }

    private IssuedCertificate selfSigned(Party own) {
        return make(own, own, clock.instant().plus(AUTHORITY_VALIDITY), (builder, utilities) -> {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
            builder.addExtension(
                    Extension.subjectKeyIdentifier,
                    false,
                    utilities.createSubjectKeyIdentifier(own.keys().getPublic()));
        });
    }

    /** Creates a member's certificate for client and server. It expires with the authority's certificate at the latest. */
    IssuedCertificate member(IssuedCertificate authority, String nodeId, List<String> hosts) {
        var issuer = Party.of(authority);
        var subject = new Party(new X500Principal("CN=" + nodeId), newKeys());
        var end = earlier(clock.instant().plus(MEMBER_VALIDITY), authority.end());
        return make(issuer, subject, end, (builder, utilities) -> {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
            builder.addExtension(Extension.subjectAlternativeName, false, names(hosts));
            // The identifier has no serial number, so that it also fits an extended authority.
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    utilities.createAuthorityKeyIdentifier(issuer.keys().getPublic()));
        });
    }

    private record Party(X500Principal name, KeyPair keys) {
        static Party of(IssuedCertificate issued) {
            var certificate = issued.certificate();
            return new Party(
                    certificate.getSubjectX500Principal(), new KeyPair(certificate.getPublicKey(), issued.key()));
        }
    }

    private interface Extensions {
        void addTo(JcaX509v3CertificateBuilder builder, JcaX509ExtensionUtils utilities)
                throws IOException, GeneralSecurityException;
    }

    // Justification: java.util.Date is what the certificate library takes.
    @SuppressWarnings("JavaUtilDate")
    private IssuedCertificate make(Party issuer, Party subject, Instant end, Extensions extensions) {
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    issuer.name(),
                    new BigInteger(SERIAL_BITS, RANDOM),
                    Date.from(clock.instant().minus(BACKDATED)),
                    Date.from(end),
                    subject.name(),
                    subject.keys().getPublic());
            extensions.addTo(builder, new JcaX509ExtensionUtils());
            var signer = new JcaContentSignerBuilder("SHA256withECDSA")
                    .build(issuer.keys().getPrivate());
            return new IssuedCertificate(
                    subject.keys().getPrivate(),
                    new JcaX509CertificateConverter().getCertificate(builder.build(signer)));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw CommandFailure.local("this JDK cannot create a certificate: " + e.getMessage(), e);
        }
    }

    private static GeneralNames names(List<String> hosts) {
        return new GeneralNames(Stream.concat(hosts.stream(), Stream.of("localhost", "127.0.0.1"))
                .distinct()
                .map(host ->
                        new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new));
    }

    private KeyPair newKeys() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw CommandFailure.local("this JDK cannot create an EC key on P-256: " + e.getMessage(), e);
        }
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
