package io.concord.server.config;

import io.concord.server.certificates.CertificateSource;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.certificates.TrustSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads {@code concord.cluster.tls.…}: three PEM files, two stores with their passwords, or nothing. It checks the files, because a
 * mistake would otherwise show only as a member that cannot connect. Messages never contain a password.
 */
final class ClusterTlsReader {
    private static final List<ConfigKey> PEM =
            List.of(ConfigKey.CLUSTER_TLS_CERTIFICATE, ConfigKey.CLUSTER_TLS_KEY, ConfigKey.CLUSTER_TLS_AUTHORITIES);
    private static final List<ConfigKey> STORES = List.of(
            ConfigKey.CLUSTER_TLS_KEYSTORE,
            ConfigKey.CLUSTER_TLS_KEYSTORE_PASSWORD,
            ConfigKey.CLUSTER_TLS_TRUSTSTORE,
            ConfigKey.CLUSTER_TLS_TRUSTSTORE_PASSWORD);

    private final ConfigValues values;

    ClusterTlsReader(ConfigValues values) {
        this.values = values;
    }

    /** Returns whether any of the settings is set. */
    boolean isWanted() {
        return hasAny(PEM) || hasAny(STORES);
    }

    /** Returns the certificates; empty if no setting is set, or if they cannot be used, which is reported. */
    Optional<ClusterTls> read() {
        if (hasAny(PEM)) {
            refuseStores();
            return isComplete(PEM) ? readPem() : Optional.empty();
        }
        return hasAny(STORES) && isComplete(STORES) ? readStores() : Optional.empty();
    }

    /** Returns the names of the settings for error messages. */
    static String keys() {
        return names(PEM) + " (or " + names(STORES) + ")";
    }

    private Optional<ClusterTls> readPem() {
        return load(
                ConfigKey.CLUSTER_TLS_CERTIFICATE,
                new CertificateSource.PemFiles(
                        file(ConfigKey.CLUSTER_TLS_CERTIFICATE), file(ConfigKey.CLUSTER_TLS_KEY)),
                ConfigKey.CLUSTER_TLS_AUTHORITIES,
                new TrustSource.PemFile(file(ConfigKey.CLUSTER_TLS_AUTHORITIES)));
    }

    private Optional<ClusterTls> readStores() {
        return load(
                ConfigKey.CLUSTER_TLS_KEYSTORE,
                new CertificateSource.KeyStoreFile(
                        file(ConfigKey.CLUSTER_TLS_KEYSTORE), password(ConfigKey.CLUSTER_TLS_KEYSTORE_PASSWORD)),
                ConfigKey.CLUSTER_TLS_TRUSTSTORE,
                new TrustSource.TrustStoreFile(
                        file(ConfigKey.CLUSTER_TLS_TRUSTSTORE), password(ConfigKey.CLUSTER_TLS_TRUSTSTORE_PASSWORD)));
    }

    /** Reads each source alone first, so that a problem names its setting. */
    private Optional<ClusterTls> load(
            ConfigKey ownKey, CertificateSource own, ConfigKey trustedKey, TrustSource trusted) {
        var credentials = values.certificates(ownKey, own, own::read);
        var authorities = values.certificates(trustedKey, trusted.file(), trusted::read);
        return credentials.isPresent() && authorities.isPresent()
                ? values.certificates(ownKey, own, () -> new ClusterTls(own, trusted))
                : Optional.empty();
    }

    /** Allows the passwords of the stores, because the systemd unit sets them for every installation. */
    private void refuseStores() {
        for (var key : List.of(ConfigKey.CLUSTER_TLS_KEYSTORE, ConfigKey.CLUSTER_TLS_TRUSTSTORE)) {
            values.optional(key)
                    .ifPresent(file -> values.problem(
                            key,
                            file,
                            "a member uses either PKCS12 or PEM files; remove this setting, or " + names(PEM)));
        }
    }

    private boolean hasAny(List<ConfigKey> group) {
        return group.stream().anyMatch(values::isSet);
    }

    /** Reports each missing setting. */
    private boolean isComplete(List<ConfigKey> group) {
        var missing = group.stream().filter(key -> !values.isSet(key)).toList();
        for (var key : missing) {
            values.problems()
                    .add(key.key()
                            + " is not set, but other settings of the same group are; TLS between the members needs "
                            + names(group));
        }
        return missing.isEmpty();
    }

    private static String names(List<ConfigKey> group) {
        return group.stream().map(ConfigKey::key).collect(Collectors.joining(", "));
    }

    /** Returns the value with its blanks, which may be part of a password. */
    private String password(ConfigKey key) {
        return values.optional(key).orElseThrow();
    }

    private Path file(ConfigKey key) {
        return values.file(key).orElseThrow();
    }
}
