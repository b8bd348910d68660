package io.concord.transport.http;

import io.concord.core.format.SavedText;
import io.concord.settings.IllegalSettingsException;
import io.concord.settings.TlsSettings;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates the TLS context of a connection. Each context {@linkplain RereadingContext rereads its files}. Host names are always
 * verified; nothing here can disable that.
 */
public final class Tls {
    private static final String TRUSTSTORE = "the truststore";
    private static final String KEYSTORE = "the key store";
    private static final String NO_CERTIFICATE = "the file contains no certificate";

    private Tls() {}

    /**
     * Reads the truststore and the key store. Returns empty if the JDK's default context is enough.
     *
     * @throws IllegalSettingsException if a file cannot be used
     */
    public static Optional<SSLContext> context(TlsSettings settings) {
        if (settings.equals(TlsSettings.STANDARD)) {
            return Optional.empty();
        }
        return Optional.of(RereadingContext.of(
                settings.truststore().map(store -> read(TRUSTSTORE, store, trustOf(store))),
                settings.keystore().map(store -> read(KEYSTORE, store, keysOf(store)))));
    }

    /**
     * Returns a context that trusts only the certificates of a PEM file.
     *
     * @throws EOFException if the file contains no certificate
     */
    public static SSLContext trusting(Path file) throws IOException, GeneralSecurityException {
        var store = new TlsSettings.Store(file, TlsSettings.PEM, Optional.empty());
        return RereadingContext.of(Optional.of(new TlsFile<>(TRUSTSTORE, store, trustOf(store))), Optional.empty());
    }

    /** Returns a context that trusts the certificates of a truststore and those that the JDK trusts. */
    public static SSLContext alsoTrusting(TlsSettings.Store store) {
        var own = trustOf(store);
        var file = read(TRUSTSTORE, store, (bytes, isReplacement) -> withJdkTrust(own.parse(bytes, isReplacement)));
        return RereadingContext.of(Optional.of(file), Optional.empty());
    }

    private static <T> TlsFile<T> read(String role, TlsSettings.Store store, TlsFile.Parser<T> parser) {
        try {
            return new TlsFile<>(role, store, parser);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalSettingsException(List.of(TlsFile.problem(role, store, e)), e);
        }
    }

    private static TrustManager[] withJdkTrust(TrustManager[] own) throws IOException, GeneralSecurityException {
        var trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        for (var manager : List.of(own[0], trustManagers(null)[0])) {
            for (var certificate : ((X509TrustManager) manager).getAcceptedIssuers()) {
                trusted.setCertificateEntry("trusted-" + trusted.size(), certificate);
            }
        }
        return trustManagers(trusted);
    }

    /** @param trusted null for the certificates that the JDK trusts */
    private static TrustManager[] trustManagers(@Nullable KeyStore trusted) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return factory.getTrustManagers();
    }

    private static TlsFile.Parser<TrustManager[]> trustOf(TlsSettings.Store store) {
        return (bytes, isReplacement) -> {
            var managers = trustManagers(store.type().equals(TlsSettings.PEM) ? pem(bytes) : load(store, bytes));
            if (isReplacement && ((X509TrustManager) managers[0]).getAcceptedIssuers().length == 0) {
                throw new KeyStoreException(NO_CERTIFICATE);
            }
            return managers;
        };
    }

    private static TlsFile.Parser<KeyManager[]> keysOf(TlsSettings.Store store) {
        return (bytes, isReplacement) -> {
            var loaded = load(store, bytes);
            if (isReplacement && !hasKey(loaded)) {
                throw new KeyStoreException("the file contains no private key");
            }
            var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(loaded, password(store));
            return factory.getKeyManagers();
        };
    }

    private static boolean hasKey(KeyStore store) throws KeyStoreException {
        for (var alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                return true;
            }
        }
        return false;
    }

    private static KeyStore pem(byte[] bytes) throws IOException, GeneralSecurityException {
        var trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        var pem = SavedText.pem(bytes);
        var text = new String(pem, StandardCharsets.ISO_8859_1);
        // Java 25 would skip a last block that is cut off.
        if (text.lastIndexOf("-----BEGIN ") > text.lastIndexOf("-----END ")) {
            throw new CertificateException("the file ends within a certificate");
        }
        var in = new ByteArrayInputStream(pem);
        for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
            trusted.setCertificateEntry("trusted-" + trusted.size(), certificate);
        }
        if (trusted.size() == 0) {
            throw new EOFException(NO_CERTIFICATE);
        }
        return trusted;
    }

    private static KeyStore load(TlsSettings.Store store, byte[] bytes) throws IOException, GeneralSecurityException {
        var loaded = KeyStore.getInstance(store.type());
        loaded.load(new ByteArrayInputStream(bytes), password(store));
        return loaded;
    }

    private static char @Nullable [] password(TlsSettings.Store store) {
        return store.password().map(String::toCharArray).orElse(null);
    }
}
