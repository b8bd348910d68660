package io.concord.server.config;

import io.concord.server.certificates.AuthoritiesFile;
import io.concord.server.certificates.CertificateSource;
import io.concord.server.certificates.CertificateSource.KeyStoreFile;
import io.concord.server.certificates.CertificateSource.PemFiles;
import io.concord.server.config.CertificateSubjects.Part;
import io.concord.server.config.HttpsSettings.ClientCertificates;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads {@code concord.http.…} and {@code concord.https.…}: the ports for clients, their certificates and timeouts. */
final class HttpsReader {
    private static final String UNITS = "ou";
    private static final int NO_PORT = -1;

    private final ConfigValues values;
    private final int plainPort;

    HttpsReader(ConfigValues values) {
        this.values = values;
        this.plainPort = (int) values.number(ConfigKey.HTTP_PORT, NO_PORT, HostPort.PORT_MAX);
    }

    /** Reads the settings and reports all problems with them. */
    HttpsSettings read() {
        var plainAllowed = values.bool(ConfigKey.HTTP_PLAIN_ALLOWED);
        var certificate = certificate();
        checkPlainPort(plainAllowed);
        checkHttpsPort(certificate);
        return new HttpsSettings(
                plainAllowed,
                Duration.ofMillis(values.number(ConfigKey.HTTP_BODY_TIMEOUT_MILLIS, 100, 600_000)),
                Duration.ofMillis(values.number(ConfigKey.HTTP_WRITE_TIMEOUT_MILLIS, 100, 600_000)),
                certificate,
                Duration.ofMillis(values.number(ConfigKey.HTTPS_RELOAD_MILLIS, 100, 3_600_000)),
                clients());
    }

    /** Reports plain HTTP that other machines can reach, unless it is allowed: it exposes tokens and values on the network. */
    private void checkPlainPort(boolean allowed) {
        var host = values.value(ConfigKey.HTTP_HOST);
        if (plainPort == NO_PORT || isLoopback(ConfigKey.HTTP_HOST, host) || allowed) {
            return;
        }
        values.problems()
                .add(ConfigKey.HTTP_HOST.key() + " is '" + host
                        + "', where other machines can reach plain HTTP on port " + plainPort
                        + "; use HTTPS for them (" + ConfigKey.HTTPS_HOST.key() + "=" + host + " with "
                        + ConfigKey.HTTPS_KEYSTORE.key() + ") and leave plain HTTP on loopback or switch it off ("
                        + ConfigKey.HTTP_PORT.key() + "=-1), or set " + ConfigKey.HTTP_PLAIN_ALLOWED.key()
                        + "=true if the network is trusted");
    }

    private void checkHttpsPort(Optional<CertificateSource> certificate) {
        var host = values.value(ConfigKey.HTTPS_HOST);
        var port = values.number(ConfigKey.HTTPS_PORT, NO_PORT, HostPort.PORT_MAX);
        if (port != NO_PORT && !isLoopback(ConfigKey.HTTPS_HOST, host) && certificate.isEmpty() && !isWanted()) {
            values.problems()
                    .add(ConfigKey.HTTPS_HOST.key() + " is '" + host + "', but the certificate that the server creates"
                            + " itself is valid for this machine only; set " + ConfigKey.HTTPS_KEYSTORE.key() + " and "
                            + ConfigKey.HTTPS_KEYSTORE_PASSWORD.key() + ", or " + ConfigKey.HTTPS_CERTIFICATE.key()
                            + " and " + ConfigKey.HTTPS_KEY.key());
        }
    }

    private boolean isWanted() {
        return values.isSet(ConfigKey.HTTPS_KEYSTORE) || values.isSet(ConfigKey.HTTPS_CERTIFICATE);
    }

    /** Returns whether the host has only loopback addresses. Reports an unknown host and returns true for it. */
    private boolean isLoopback(ConfigKey key, String host) {
        try {
            return !host.equals("*") && Loopback.is(host);
        } catch (UnknownHostException e) {
            values.temporaryProblem(
                    key, host, "it must be an address or a name of this machine, or '*' for all of them");
            return true;
        }
    }

    private Optional<CertificateSource> certificate() {
        var store = values.file(ConfigKey.HTTPS_KEYSTORE);
        var pem = values.file(ConfigKey.HTTPS_CERTIFICATE);
        requireTogether(ConfigKey.HTTPS_KEYSTORE, ConfigKey.HTTPS_KEYSTORE_PASSWORD);
        requireTogether(ConfigKey.HTTPS_CERTIFICATE, ConfigKey.HTTPS_KEY);
        if (store.isPresent() && pem.isPresent()) {
            values.problem(
                    ConfigKey.HTTPS_CERTIFICATE,
                    pem.get().toString(),
                    "only one certificate can be used; leave this or " + ConfigKey.HTTPS_KEYSTORE.key() + " out");
        }
        var password = values.optional(ConfigKey.HTTPS_KEYSTORE_PASSWORD);
        if (store.isPresent() && password.isPresent()) {
            return checked(ConfigKey.HTTPS_KEYSTORE, new KeyStoreFile(store.get(), password.get()));
        }
        var key = values.file(ConfigKey.HTTPS_KEY);
        if (pem.isPresent() && key.isPresent()) {
            return checked(ConfigKey.HTTPS_CERTIFICATE, new PemFiles(pem.get(), key.get()));
        }
        return Optional.empty();
    }

    private Optional<CertificateSource> checked(ConfigKey key, CertificateSource source) {
        return values.certificates(key, source, source::read).map(credentials -> source);
    }

    private void requireTogether(ConfigKey one, ConfigKey other) {
        if (values.isSet(one) != values.isSet(other)) {
            values.problems().add(one.key() + " and " + other.key() + " belong together; set both or neither");
        }
    }

    private ClientCertificates clients() {
        var authentication =
                values.choice(ConfigKey.HTTPS_CLIENT_AUTHENTICATION, List.of("none", "optional", "required"));
        var wanted = !authentication.equals("none");
        var authorities = values.file(ConfigKey.HTTPS_CLIENT_AUTHORITIES).map(AuthoritiesFile::new);
        if (wanted && authorities.isEmpty()) {
            values.problem(
                    ConfigKey.HTTPS_CLIENT_AUTHENTICATION,
                    authentication,
                    "it needs " + ConfigKey.HTTPS_CLIENT_AUTHORITIES.key()
                            + ", a PEM file with the authorities that sign client certificates");
        }
        authorities.ifPresent(file -> values.certificates(ConfigKey.HTTPS_CLIENT_AUTHORITIES, file.file(), file::read));
        return new ClientCertificates(wanted, authorities.filter(file -> wanted), subjects());
    }

    private CertificateSubjects subjects() {
        var part = values.choice(ConfigKey.HTTPS_CLIENT_SUBJECT, List.of(Part.values()), Part::text);
        var groups = new HashMap<String, Set<String>>();
        var units = false;
        for (var item :
                values.optional(ConfigKey.HTTPS_CLIENT_GROUPS).orElse("").split(";", -1)) {
            if (item.trim().equals(UNITS)) {
                units = true;
            } else if (!item.isBlank()) {
                addGroups(item.trim(), groups);
            }
        }
        return new CertificateSubjects(part, units, groups);
    }

    /** Adds the groups of one subject. Splits at the last {@code =}, because a distinguished name contains others. */
    private void addGroups(String item, Map<String, Set<String>> groups) {
        var end = item.lastIndexOf('=');
        var names = end < 0
                ? List.<String>of()
                : List.of(item.substring(end + 1).trim().split("\\s*\\+\\s*", -1));
        if (end < 1 || names.contains("")) {
            values.problem(
                    ConfigKey.HTTPS_CLIENT_GROUPS,
                    item,
                    "each part is 'ou' or subject=group+group; parts are separated by ';'");
            return;
        }
        groups.computeIfAbsent(item.substring(0, end).trim(), subject -> new HashSet<>())
                .addAll(names);
    }
}
