package io.concord.server.certificates;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The certificates with which the members prove to each other that they belong to the cluster. Every holder of a certificate that
 * the authorities accept is a member, so they must sign for this cluster only. Thread-safe.
 */
public final class ClusterTls {
    /** Authentication type that the JDK uses for TLS 1.3, whose cipher suites do not determine the type of certificate. */
    private static final String TLS_1_3 = "UNKNOWN";

    private record Loaded(Credentials credentials, SSLContext context, Instant end) {}

    private final CertificateSource own;
    private final TrustSource trusted;
    private final WatchedFiles watched;
    private volatile Loaded loaded;

    /**
     * Reads the files.
     *
     * @throws CertificateFileException if a file cannot be used, or if the other members would refuse the certificate
     */
    public ClusterTls(CertificateSource own, TrustSource trusted) throws CertificateFileException {
        this.own = own;
        this.trusted = trusted;
        var files =
                Stream.concat(own.files().stream(), Stream.of(trusted.file())).toList();
        this.watched = new WatchedFiles("the certificate of the cluster port", files, this::take);
        watched.markLoaded();
        this.loaded = load();
    }

    public CertificateSource own() {
        return own;
    }

    public TrustSource trusted() {
        return trusted;
    }

    /** Returns the context for one new connection. Changed files get a new context, so that no peer can resume an earlier session. */
    public SSLContext context() {
        return loaded.context();
    }

    /** Returns the earliest end in the chain of new connections, including its trusted authorities. */
    public Instant end() {
        return loaded.end();
    }

    /** Reads the files again if they have changed. If they cannot be used, the earlier certificates stay in use. */
    public synchronized void reload() {
        watched.look();
    }

    /** Returns whether the files have changed and cannot be used. */
    public boolean isFailing() {
        return watched.isFailing();
    }

    /** Returns the files without the passwords, so that the result can be logged. */
    @Override
    public String toString() {
        return "ClusterTls[certificate=" + own + ", authorities=" + trusted.file() + "]";
    }

    private String take() throws CertificateFileException {
        loaded = load();
        return loaded.credentials().toString();
    }

    private Loaded load() throws CertificateFileException {
        var credentials = own.read();
        try {
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted.read());
            var members = (X509TrustManager) trust.getTrustManagers()[0];
            requireAccepted(credentials, members);
            var noPassword = new char[0];
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(credentials.toKeyStore(noPassword), noPassword);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return new Loaded(credentials, context, endOf(credentials.chain(), members));
        } catch (GeneralSecurityException e) {
            throw new CertificateFileException("it cannot be used: " + e.getMessage(), e);
        }
    }

    private static Instant endOf(List<X509Certificate> sent, X509TrustManager members) {
        var all = Stream.concat(sent.stream(), Stream.of(members.getAcceptedIssuers()))
                .toList();
        return Chains.end(Chains.firstToEnd(Chains.build(all, sent.get(0)::equals)));
    }

    /** Checks the certificate as that of a client and of a server, because every member is both. */
    private void requireAccepted(Credentials credentials, X509TrustManager members) throws CertificateFileException {
        var chain = credentials.chain().toArray(new X509Certificate[0]);
        try {
            members.checkClientTrusted(chain, TLS_1_3);
            members.checkServerTrusted(chain, TLS_1_3);
        } catch (CertificateException e) {
            throw new CertificateFileException(
                    "the members that trust " + trusted.file() + " would refuse its certificate ("
                            + chain[0].getSubjectX500Principal() + ", valid from " + credentials.begin() + " to "
                            + credentials.describedEnd() + "): " + e.getMessage(),
                    e);
        }
    }
}
