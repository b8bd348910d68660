package io.concord.cli.dev.keys;

import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * The certificates of a local cluster: an authority of its own, and one certificate for each node. Missing ones are created, also
 * in data directories of versions that had no certificates.
 *
 * @param directory for the files; created if it does not exist
 */
public record ClusterCertificates(Path directory, String clusterName, Clock clock) {
    /** A certificate that expires sooner than this is replaced when its node starts. */
    static final Duration RENEWED_BEFORE_END = Duration.ofDays(30);

    /**
     * Returns the certificate files for the start of a node. The certificate is valid for at least {@link #RENEWED_BEFORE_END}.
     */
    public MemberCredentials of(String nodeId) {
        PrivateFiles.createDirectories(directory);
        var password = password();
        var authority = authority(password);
        var truststore = new CertificateStore(directory.resolve("members.p12"), password);
        if (!truststore.trusts(authority)) {
            truststore.writeTrusted(authority);
        }
        var keystore = new CertificateStore(directory.resolve(nodeId + ".p12"), password);
        if (keystore.own().filter(own -> isGood(own, authority)).isEmpty()) {
            keystore.writeOwn(
                    new CertificateMaker(clock).member(authority, nodeId, List.of(nodeId)), authority.certificate());
        }
        return new MemberCredentials(keystore.file(), truststore.file(), passwordFile());
    }

    private boolean isGood(IssuedCertificate own, IssuedCertificate authority) {
        return authority.signed(own) && own.isValidFor(RENEWED_BEFORE_END, clock.instant());
    }

    /** Returns the authority, and creates it if its file does not exist. Never replaces it, because running nodes trust it. */
    private IssuedCertificate authority(String password) {
        var store = new CertificateStore(directory.resolve("authority.p12"), password);
        if (!Files.exists(store.file())) {
            var made = new CertificateMaker(clock).authority(clusterName);
            store.writeOwn(made);
            return made;
        }
        return store.own()
                .filter(authority -> authority.isValidFor(RENEWED_BEFORE_END, clock.instant()))
                .orElseThrow(() -> CommandFailure.local("the certificate authority of the cluster in " + store.file()
                        + " cannot be opened or expires within " + RENEWED_BEFORE_END.toDays()
                        + " days. Stop the cluster and delete the file: the next start creates a new authority and new"
                        + " certificates"));
    }

    private String password() {
        var file = passwordFile();
        try {
            if (Files.exists(file)) {
                return Files.readString(file).strip();
            }
        } catch (IOException e) {
            throw CommandFailure.local(
                    "cannot read " + file + " (" + e + "). Check the owner and the permissions of the file", e);
        }
        var password = RandomSecret.make();
        PrivateFiles.write(file, password + "\n");
        return password;
    }

    private Path passwordFile() {
        return directory.resolve("stores.password");
    }
}
