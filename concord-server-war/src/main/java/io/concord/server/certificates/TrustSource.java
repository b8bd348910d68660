package io.concord.server.certificates;

import java.nio.file.Path;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.util.Collections;

/** The file with the authorities that sign for the members, in PKCS12 or PEM. */
public sealed interface TrustSource {
    Path file();

    /**
     * Reads the authorities that the file holds now.
     *
     * @throws CertificateFileException if the file cannot be read or holds none
     */
    KeyStore read() throws CertificateFileException;

    /** A PKCS12 file. */
    record TrustStoreFile(Path file, String password) implements TrustSource {
        /** Returns the file without the password, so that this may be logged. */
        @Override
        public String toString() {
            return file.toString();
        }

        @Override
        public KeyStore read() throws CertificateFileException {
            var store = Pkcs12.read(file, password);
            try {
                for (var alias : Collections.list(store.aliases())) {
                    if (store.isCertificateEntry(alias)) {
                        return store;
                    }
                }
            } catch (KeyStoreException e) {
                throw new IllegalStateException("a loaded key store cannot be listed", e);
            }
            throw new CertificateFileException("it must contain the certificate of the cluster's authority");
        }
    }

    /** A PEM file with one or more certificates. */
    record PemFile(Path file) implements TrustSource {
        @Override
        public KeyStore read() throws CertificateFileException {
            try {
                var store = Pkcs12.empty();
                for (var authority : new AuthoritiesFile(file).read()) {
                    store.setCertificateEntry("authority-" + store.size(), authority);
                }
                return store;
            } catch (KeyStoreException e) {
                throw new CertificateFileException("it cannot be used: " + e.getMessage(), e);
            }
        }
    }
}
