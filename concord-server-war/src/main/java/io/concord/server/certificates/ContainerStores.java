package io.concord.server.certificates;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The file that server.xml names as the container's key store, and so as its trust store. Only checked content is written to it:
 * if the container cannot read the file, no client can connect to the port.
 *
 * @param directory directory in which the container expects the file
 * @param password password of the key store
 * @param container notified of every change
 */
public record ContainerStores(Path directory, String password, Reload container) {
    /** Variable of server.xml with the directory. Not a setting. */
    public static final String DIRECTORY_VARIABLE = "certificates.directory";

    /** Variable with the password. The start script generates it. */
    public static final String PASSWORD_VARIABLE = "keystore_password";

    /** Holds the key and the certificate of the port, and the authorities whose client certificates are accepted. */
    static final String FILE = "https.p12";

    private static final FileAttribute<?> DIRECTORY_MODE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---"));

    /** Notifies the container of a changed key store. */
    @FunctionalInterface
    public interface Reload {
        /**
         * Makes new connections use the current content of the file.
         *
         * @throws IOException if the container cannot be notified
         */
        void changed(Path file) throws IOException;
    }

    /** Returns the directory without the password, so that this may be logged. */
    @Override
    public String toString() {
        return directory.toString();
    }

    /** Reads the key and the certificate that the container serves now, made by itself or installed by this class. */
    Credentials served() throws CertificateFileException {
        return new CertificateSource.KeyStoreFile(directory.resolve(FILE), password).read();
    }

    /** Returns the bytes of the key store, without decrypting it. */
    ByteBuffer content() throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(directory.resolve(FILE)));
    }

    /**
     * Waits for the key store that the container makes at its first start, and reads it. A file installed before that would be
     * overwritten.
     *
     * @throws CertificateFileException if there is no key store in time that the password opens
     */
    Credentials awaitServed(Duration timeout) throws CertificateFileException {
        var end = System.nanoTime() + timeout.toNanos();
        try (var changes = directory.getFileSystem().newWatchService()) {
            Files.createDirectories(directory, DIRECTORY_MODE);
            directory.register(changes, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
            while (true) {
                try {
                    return served();
                } catch (CertificateFileException e) {
                    var change = changes.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
                    if (change == null) {
                        throw new CertificateFileException(
                                "Open Liberty has made no key store at " + this + ", or its password is not"
                                        + " keystore_password: " + e.getMessage(),
                                e);
                    }
                    change.pollEvents();
                    change.reset();
                }
            }
        } catch (IOException e) {
            throw new CertificateFileException(directory + " cannot be watched: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CertificateFileException("the server is stopping", e);
        }
    }

    /** Writes the key store before the container's first start, so that the container creates no certificate of its own. */
    public void createIfMissing(CertificateSource source) throws CertificateFileException {
        if (!Files.exists(directory.resolve(FILE))) {
            install(source.read(), List.of());
        }
    }

    /** Writes a key and the authorities that sign client certificates to the key store, and notifies the container. */
    void install(Credentials credentials, List<X509Certificate> authorities) throws CertificateFileException {
        try {
            var store = credentials.toKeyStore(password.toCharArray());
            for (var authority : authorities) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            write(store);
        } catch (IOException | GeneralSecurityException e) {
            throw new CertificateFileException(
                    "it cannot be written to " + directory + ": " + e.getMessage(), e, e instanceof IOException);
        }
    }

    /** Replaces the file in one step, so that no reader sees a part of it. */
    private void write(KeyStore store) throws IOException, GeneralSecurityException {
        var bytes = new ByteArrayOutputStream();
        store.store(bytes, password.toCharArray());
        Files.createDirectories(directory);
        var temporary = Files.createTempFile(
                directory,
                FILE,
                ".tmp",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(temporary, bytes.toByteArray());
        var file = directory.resolve(FILE);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        container.changed(file);
    }
}
