package io.concord.server.config;

import io.concord.server.certificates.AuthoritiesFile;
import io.concord.server.certificates.CertificateSource;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * How the ports for clients are protected.
 *
 * @param plainAllowed whether plain HTTP is served to other machines; otherwise only on loopback
 * @param bodyTimeout how long a client may take to send a body
 * @param writeTimeout how long a client may leave an answer unread
 * @param certificate of the HTTPS port; empty if the server creates one itself
 * @param reloadPeriod how often the certificate files are checked for changes
 * @param clients how client certificates are used
 */
public record HttpsSettings(
        boolean plainAllowed,
        Duration bodyTimeout,
        Duration writeTimeout,
        Optional<CertificateSource> certificate,
        Duration reloadPeriod,
        ClientCertificates clients) {

    /**
     * How client certificates are used.
     *
     * @param wanted whether clients are asked for a certificate
     * @param authorities that sign client certificates; empty only if none are wanted
     * @param subjects how a certificate is mapped to a caller
     */
    public record ClientCertificates(
            boolean wanted, Optional<AuthoritiesFile> authorities, CertificateSubjects subjects) {
        static final ClientCertificates NONE = new ClientCertificates(
                false, Optional.empty(), new CertificateSubjects(CertificateSubjects.Part.CN, false, Map.of()));
    }
}
