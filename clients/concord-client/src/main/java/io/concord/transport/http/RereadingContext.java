package io.concord.transport.http;

import io.concord.settings.IllegalSettingsException;
import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS context that rereads its files for each new engine or socket factory. A change replaces the JDK's whole context, because
 * a resumed session would skip the new certificates. Thread-safe.
 */
final class RereadingContext extends SSLContextSpi {
    private final Optional<TlsFile<TrustManager[]>> trust;
    private final Optional<TlsFile<KeyManager[]>> keys;
    private volatile SSLContext context;

    private RereadingContext(Optional<TlsFile<TrustManager[]>> trust, Optional<TlsFile<KeyManager[]>> keys) {
        this.trust = trust;
        this.keys = keys;
        this.context = create();
    }

    static SSLContext of(Optional<TlsFile<TrustManager[]>> trust, Optional<TlsFile<KeyManager[]>> keys) {
        var rereading = new RereadingContext(trust, keys);
        return new SSLContext(rereading, rereading.context.getProvider(), rereading.context.getProtocol()) {};
    }

    private SSLContext create() {
        try {
            var created = SSLContext.getInstance("TLS");
            created.init(
                    keys.map(TlsFile::content).orElse(null),
                    trust.map(TlsFile::content).orElse(null),
                    null);
            return created;
        } catch (GeneralSecurityException e) {
            throw new IllegalSettingsException(List.of("this JDK cannot create a TLS context: " + e.getMessage()), e);
        }
    }

    private synchronized SSLContext current() {
        boolean hasNewTrust = trust.isPresent() && trust.get().reread();
        boolean hasNewKeys = keys.isPresent() && keys.get().reread();
        if (hasNewTrust || hasNewKeys) {
            context = create();
        }
        return context;
    }

    @Override
    protected void engineInit(KeyManager[] keyManagers, TrustManager[] trustManagers, SecureRandom random)
            throws KeyManagementException {
        throw new KeyManagementException("this context takes its certificates from files");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return current().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return current().getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return current().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return current().createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return context.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return context.getClientSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
        return context.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
        return context.getSupportedSSLParameters();
    }
}
