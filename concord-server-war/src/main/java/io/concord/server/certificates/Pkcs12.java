package io.concord.server.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Reads and creates key stores in PKCS12, the format that every tool writes. */
public final class Pkcs12 {
    private Pkcs12() {}

    static KeyStore empty() throws KeyStoreException {
        var store = KeyStore.getInstance("PKCS12");
        try {
            store.load(null, null);
        } catch (IOException | NoSuchAlgorithmException | CertificateException e) {
            throw new KeyStoreException(e);
        }
        return store;
    }

    /**
     * Reads a key store or a trust store.
     *
     * @throws CertificateFileException if the file is not such a store or the password does not open it
     */
    public static KeyStore read(Path file, String password) throws CertificateFileException {
        try (var in = Files.newInputStream(file)) {
            var store = KeyStore.getInstance("PKCS12");
            store.load(in, password.toCharArray());
            return store;
        } catch (IOException | GeneralSecurityException e) {
            throw new CertificateFileException(reason(file, e), e);
        }
    }

    private static String reason(Path file, Exception failure) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return "it must be a PKCS12 file that the server may read";
        }
        return failure.getCause() instanceof UnrecoverableKeyException
                ? "the password does not open it"
                : "it must be a PKCS12 file: " + failure.getMessage();
    }

    /** Returns the first private key with its chain. The password of the store must open the key, too. */
    static Credentials credentials(KeyStore store, String password) throws CertificateFileException {
        try {
            for (var alias : Collections.list(store.aliases())) {
                var chain = store.getCertificateChain(alias);
                if (chain != null && store.getKey(alias, password.toCharArray()) instanceof PrivateKey key) {
                    return Credentials.of(key, List.of(Arrays.copyOf(chain, chain.length, X509Certificate[].class)));
                }
            }
        } catch (GeneralSecurityException e) {
            throw new CertificateFileException("the password of the store must open the key in it as well", e);
        }
        throw new CertificateFileException("it must contain a private key with its certificate chain");
    }
}
