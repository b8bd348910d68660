package io.concord.cli.dev.keys;

import io.concord.cli.console.CommandFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * A PKCS12 file with one entry. Only its owner can read it.
 *
 * @param file the file
 * @param password protects the file and the key in it
 */
record CertificateStore(Path file, String password) {
    private static final String OWN = "own";
    private static final String AUTHORITY = "authority";

    static {
        // The password is random, so the default of 10,000 iterations to derive a key from it would not add protection.
        // It would only slow down each start of a node, which derives several keys.
        for (var derived : List.of("macIterationCount", "certPbeIterationCount", "keyPbeIterationCount")) {
            Security.setProperty("keystore.pkcs12." + derived, "1");
        }
    }

    /** Returns the file without the password. */
    @Override
    public String toString() {
        return "CertificateStore[" + file + "]";
    }

    /** Returns what {@link #writeOwn} wrote; empty if the file is missing, or the password does not open it. */
    Optional<IssuedCertificate> own() {
        try {
            var store = load();
            return store.getKey(OWN, password.toCharArray()) instanceof PrivateKey key
                            && store.getCertificate(OWN) instanceof X509Certificate certificate
                    ? Optional.of(new IssuedCertificate(key, certificate))
                    : Optional.empty();
        } catch (IOException | GeneralSecurityException unusable) {
            return Optional.empty();
        }
    }

    /** Returns whether the file contains the certificate of this authority. */
    boolean trusts(IssuedCertificate authority) {
        try {
            return authority.certificate().equals(load().getCertificate(AUTHORITY));
        } catch (IOException | GeneralSecurityException unusable) {
            return false;
        }
    }

    /** Writes a private key with its certificate and the certificates of its signers. */
    void writeOwn(IssuedCertificate own, Certificate... signers) {
        var chain = new Certificate[signers.length + 1];
        chain[0] = own.certificate();
        System.arraycopy(signers, 0, chain, 1, signers.length);
        write(store -> store.setKeyEntry(OWN, own.key(), password.toCharArray(), chain));
    }

    /** Writes the certificate of the authority to trust. */
    void writeTrusted(IssuedCertificate authority) {
        write(store -> store.setCertificateEntry(AUTHORITY, authority.certificate()));
    }

    private interface Filling {
        void into(KeyStore store) throws GeneralSecurityException;
    }

    private void write(Filling filling) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            filling.into(store);
            var bytes = new ByteArrayOutputStream();
            store.store(bytes, password.toCharArray());
            PrivateFiles.write(file, bytes.toByteArray());
        } catch (IOException | GeneralSecurityException e) {
            throw CommandFailure.local("this JDK cannot create the key store " + file + ": " + e.getMessage(), e);
        }
    }

    private KeyStore load() throws IOException, GeneralSecurityException {
        try (var in = Files.newInputStream(file)) {
            var store = KeyStore.getInstance("PKCS12");
            store.load(in, password.toCharArray());
            return store;
        }
    }
}
