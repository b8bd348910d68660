package io.concord.server.certificates;

import io.concord.core.format.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files that hold a private key and its certificates: one PKCS12 file or two PEM files. */
public sealed interface CertificateSource {
    /** Returns all files that {@link #read} reads. */
    List<Path> files();

    /**
     * Reads the key and the certificates that the files hold now.
     *
     * @throws CertificateFileException if they cannot be used
     */
    Credentials read() throws CertificateFileException;

    /**
     * One PKCS12 file.
     *
     * @param password opens the store and the key in it
     */
    record KeyStoreFile(Path file, String password) implements CertificateSource {
        /** Returns the file without the password, so that this may be logged. */
        @Override
        public String toString() {
            return file.toString();
        }

        @Override
        public List<Path> files() {
            return List.of(file);
        }

        @Override
        public Credentials read() throws CertificateFileException {
            return Pkcs12.credentials(Pkcs12.read(file, password), password);
        }
    }

    /**
     * Two PEM files, the format of Kubernetes and most certificate authorities.
     *
     * @param chain the certificate and those of the authorities that signed it, in any order
     * @param key the private key, without a password
     */
    record PemFiles(Path chain, Path key) implements CertificateSource {
        @Override
        public String toString() {
            return chain + " with " + key;
        }

        @Override
        public List<Path> files() {
            return List.of(chain, key);
        }

        @Override
        public Credentials read() throws CertificateFileException {
            return Credentials.of(Pem.privateKey(text(key)), Pem.certificates(text(chain)));
        }
    }

    static byte[] bytes(Path file) throws CertificateFileException {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new CertificateFileException("it must be a file that the server may read", e);
        }
    }

    /** Reads a file with one character per byte: PEM is ASCII, and a file in another format must not fail here. */
    static String text(Path file) throws CertificateFileException {
        return new String(SavedText.unmarked(bytes(file)), StandardCharsets.ISO_8859_1);
    }
}
