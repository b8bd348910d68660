package io.concord.cli.dev.layout;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.keys.ClusterCertificates;
import io.concord.cli.dev.keys.PrivateFiles;
import io.concord.cli.dev.keys.RandomSecret;
import io.concord.cli.dev.keys.SigningKey;
import io.concord.cli.dev.keys.TokenMinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;

/**
 * The data directory of a local cluster, with the paths of the files in it. Only its owner can read it.
 *
 * @param root the directory; made absolute
 */
public record ClusterDirectory(Path root) {
    private static final String LOCK = "lock";
    private static final String SUPERVISOR = "process";
    private static final Set<String> BEFORE_SETTINGS = Set.of(LOCK, SUPERVISOR);

    /** Makes the path absolute, because messages show it to users who may be in another directory. */
    public ClusterDirectory {
        root = root.toAbsolutePath().normalize();
    }

    /** Creates the directory if it does not exist, restricts it to its owner, and checks that it is writable. */
    public void prepare() {
        if (Files.exists(root) && !Files.isDirectory(root)) {
            throw PrivateFiles.notWritable(root, new NotDirectoryException(root.toString()));
        }
        PrivateFiles.createDirectories(root);
        if (!Files.isWritable(root)) {
            throw PrivateFiles.notWritable(root, new IOException("no write permission"));
        }
    }

    /**
     * Refuses a directory that contains other files but no cluster. A start would restrict access to it and fill it with data.
     */
    public void requireOwn() {
        if (!Files.isDirectory(root) || Files.exists(settingsFile())) {
            return;
        }
        try (var entries = Files.list(root)) {
            if (entries.anyMatch(
                    entry -> !BEFORE_SETTINGS.contains(entry.getFileName().toString()))) {
                throw CommandFailure.local("directory " + root + " is not empty and holds no Concord cluster ("
                        + settingsFile().getFileName()
                        + " is missing). Choose an empty or new directory with --data DIR");
            }
        } catch (IOException e) {
            throw PrivateFiles.notWritable(root, e);
        }
    }

    /** Returns the file that is locked by the process that starts or watches the cluster. */
    public Path lock() {
        return root.resolve(LOCK);
    }

    /** Returns the settings that the cluster was created with; empty before the first start. */
    public Optional<ClusterSettings> settings() {
        return ClusterSettings.read(settingsFile());
    }

    /** Records the settings that the cluster is created with. */
    public void write(ClusterSettings settings) {
        settings.write(settingsFile());
    }

    /** Returns the key pair whose tokens this cluster trusts; created at the first use. */
    public SigningKey signingKey() {
        return SigningKey.inDirectory(root.resolve("keys"));
    }

    /** Returns a minter of tokens that this cluster trusts. */
    public TokenMinter tokens() {
        return new TokenMinter(signingKey());
    }

    /** Returns the file with the public key, which the servers read. */
    public Path publicKey() {
        return root.resolve("keys").resolve(SigningKey.PUBLIC_FILE);
    }

    /** Returns the file with the secret that the nodes use to encrypt their own token keys. */
    public Path tokensSecret() {
        return root.resolve("keys").resolve("tokens.secret");
    }

    /** Creates the signing key and the secret in {@link #tokensSecret} if they do not exist. */
    public void makeKeys() {
        signingKey();
        makeTokensSecret();
    }

    /** Creates the secret in {@link #tokensSecret} if it does not exist. */
    public void makeTokensSecret() {
        Path file = tokensSecret();
        if (!Files.exists(file)) {
            PrivateFiles.createDirectories(root.resolve("keys"));
            PrivateFiles.write(file, RandomSecret.make() + "\n");
        }
    }

    /** Returns the certificates of the members; created at the first use. */
    ClusterCertificates certificates(String clusterName) {
        return new ClusterCertificates(root.resolve("keys"), clusterName, Clock.systemUTC());
    }

    /** Returns the record of the nodes that have ever had data. */
    FoundingRecord founding() {
        return new FoundingRecord(root.resolve("founded"));
    }

    /** Returns the file with the authorization header, for {@code curl -H @file}. */
    public Path authHeader() {
        return root.resolve("auth.header");
    }

    /** Writes the authorization header for {@code curl}. */
    public void writeAuthHeader(String token) {
        PrivateFiles.write(authHeader(), "Authorization: Bearer " + token + "\n");
    }

    /** Returns the files of a node. */
    public NodeFiles node(String id) {
        return new NodeFiles(root.resolve("nodes").resolve(id));
    }

    /** Returns the file with the process of the {@code concord dev} that watches the nodes in the foreground. */
    public Path supervisor() {
        return root.resolve(SUPERVISOR);
    }

    private Path settingsFile() {
        return root.resolve("cluster.properties");
    }
}
