package io.concord.transport.http;

import io.concord.core.format.SavedText;
import io.concord.settings.IllegalSettingsException;
import io.concord.settings.TlsSettings;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the TLS context of a connection. Host names are always verified; nothing here can disable that. */
public final class Tls {
    private static final String TRUSTSTORE = "the truststore ";
    private static final String KEYSTORE = "the key store ";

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
        var trust = settings.truststore().map(Tls::trustManagers);
        var keys = settings.keystore().map(Tls::keyManagers);
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(keys.orElse(null), trust.orElse(null), null);
            return Optional.of(context);
        } catch (GeneralSecurityException e) {
            throw new IllegalSettingsException(
                    List.of("this JDK cannot create a TLS context: " + e.getMessage()), null);
        }
    }

    /**
     * Returns a context that trusts only the certificates of a PEM file.
     *
     * @throws EOFException if the file contains no certificate
     */
    public static SSLContext trusting(Path file) throws IOException, GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(null, trustManagers(pem(file)), null);
        return context;
    }

    /** Returns a context that trusts the certificates of a truststore and those that the JDK trusts. */
    public static SSLContext alsoTrusting(TlsSettings.Store store) {
        try {
            var trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (var manager : List.of(trustManagers(store)[0], trustManagers((KeyStore) null)[0])) {
                for (var certificate : ((X509TrustManager) manager).getAcceptedIssuers()) {
                    trusted.setCertificateEntry("trusted-" + trusted.size(), certificate);
                }
            }
            var context = SSLContext.getInstance("TLS");
            context.init(null, trustManagers(trusted), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(TRUSTSTORE, store, e);
        }
    }

    /** @param trusted null for the certificates that the JDK trusts */
    private static TrustManager[] trustManagers(@Nullable KeyStore trusted) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return factory.getTrustManagers();
    }

    private static TrustManager[] trustManagers(TlsSettings.Store store) {
        try {
            return trustManagers(store.type().equals(TlsSettings.PEM) ? pem(store.file()) : load(store));
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(TRUSTSTORE, store, e);
        }
    }

    private static KeyManager[] keyManagers(TlsSettings.Store store) {
        try {
            var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(load(store), password(store));
            return factory.getKeyManagers();
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(KEYSTORE, store, e);
        }
    }

    private static KeyStore pem(Path file) throws IOException, GeneralSecurityException {
        var trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        var in = new ByteArrayInputStream(SavedText.unmarked(Files.readAllBytes(file)));
        for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
            trusted.setCertificateEntry("trusted-" + trusted.size(), certificate);
        }
        if (trusted.size() == 0) {
            throw new EOFException("the file contains no certificate");
        }
        return trusted;
    }

    private static KeyStore load(TlsSettings.Store store) throws IOException, GeneralSecurityException {
        var loaded = KeyStore.getInstance(store.type());
        try (var in = Files.newInputStream(store.file())) {
            loaded.load(in, password(store));
        }
        return loaded;
    }

    private static char @Nullable [] password(TlsSettings.Store store) {
        return store.password().map(String::toCharArray).orElse(null);
    }

    private static IllegalSettingsException unusable(String what, TlsSettings.Store store, Exception cause) {
        return new IllegalSettingsException(
                List.of(what + store.file() + " cannot be used as " + store.type() + ": " + cause.getMessage()), cause);
    }
}
