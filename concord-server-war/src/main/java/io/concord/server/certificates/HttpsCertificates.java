package io.concord.server.certificates;

import io.concord.server.service.NamedThreads;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Installs the operator's certificate files in the container, at the start and whenever they change. New connections use the new
 * certificate; open connections keep theirs. Each change is installed twice, the second time at the next check: a connection that
 * is made while the container reloads the file can make the container keep the old content.
 */
public final class HttpsCertificates implements AutoCloseable {
    /**
     * Longest wait for the key store that the container makes itself. It does so before the application starts, but does not
     * report it.
     */
    private static final Duration CONTAINER_TIMEOUT = Duration.ofMinutes(1);

    private static final long CLOSE_SECONDS = 5;

    private static final System.Logger LOG = System.getLogger(HttpsCertificates.class.getName());

    /** The end of the certificate in a key store. Decrypting the store is too slow to repeat it for each checkup. */
    private record KnownEnd(ByteBuffer content, Instant end) {}

    private final ContainerStores stores;
    private final Clock clock;
    private final List<WatchedFiles> watched = new ArrayList<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new NamedThreads("concord-certificates"));

    private @Nullable Credentials credentials;
    private List<X509Certificate> authorities = List.of();
    private volatile boolean started;
    private volatile @Nullable KnownEnd lastEnd;

    /**
     * Whether to install the last change again, because a connection made at that moment can have made the container keep the old
     * content.
     */
    private boolean unsure;

    private HttpsCertificates(ContainerStores stores, Clock clock) {
        this.stores = stores;
        this.clock = clock;
    }

    /**
     * Installs the current files, and checks for changes from then on.
     *
     * @param source key and certificate of the port; if empty, the port keeps the certificate that the container has made itself
     * @param clients authorities that sign client certificates; empty if clients need none
     * @param period time between two checks
     * @throws CertificateFileException if a file cannot be used
     */
    public static HttpsCertificates start(
            ContainerStores stores,
            Optional<CertificateSource> source,
            Optional<AuthoritiesFile> clients,
            Duration period,
            Clock clock)
            throws CertificateFileException {
        var certificates = new HttpsCertificates(stores, clock);
        try {
            certificates.begin(source, clients, period);
            return certificates;
        } catch (CertificateFileException e) {
            certificates.close();
            throw e;
        }
    }

    /** Returns the time until which the certificate of new connections is valid; empty if it cannot be read. */
    public Optional<Instant> end() {
        try {
            var content = stores.content();
            var known = lastEnd;
            if (known == null || !known.content().equals(content)) {
                known = new KnownEnd(content, stores.served().end());
                lastEnd = known;
            }
            return Optional.of(known.end());
        } catch (IOException | CertificateFileException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a file has changed and cannot be used. */
    public boolean isFailing() {
        return watched.stream().anyMatch(WatchedFiles::isFailing);
    }

    /** Stops the checks. Waits for a running one, so that no file is written afterwards. */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(
                        Level.WARNING,
                        "the HTTPS certificates are still being read {0} s after the stop",
                        CLOSE_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void begin(Optional<CertificateSource> source, Optional<AuthoritiesFile> clients, Duration period)
            throws CertificateFileException {
        credentials = stores.awaitServed(CONTAINER_TIMEOUT);
        clients.ifPresent(from -> watched.add(
                new WatchedFiles("the authorities of HTTPS clients", List.of(from.file()), () -> take(from))));
        source.ifPresent(from ->
                watched.add(new WatchedFiles("the certificate of the HTTPS port", from.files(), () -> take(from))));
        for (var files : watched) {
            files.begin();
        }
        started = true;
        thread.scheduleWithFixedDelay(this::look, period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void look() {
        var again = unsure;
        unsure = false;
        watched.forEach(WatchedFiles::look);
        if (again && !unsure) {
            installAgain();
        }
    }

    private void installAgain() {
        try {
            stores.install(Objects.requireNonNull(credentials), authorities);
        } catch (CertificateFileException e) {
            unsure = true;
            LOG.log(
                    Level.WARNING,
                    "the certificates of the HTTPS port could not be installed again: {0}",
                    e.getMessage());
        }
    }

    private String take(CertificateSource source) throws CertificateFileException {
        var taken = source.read();
        if (!taken.isValidAt(clock.instant())) {
            var problem = "it is not valid now, but from " + taken.begin() + " to " + taken.describedEnd();
            if (started) {
                throw new CertificateFileException(problem);
            }
            // A node that starts has no better certificate, and the other members may need its vote.
            LOG.log(
                    Level.WARNING,
                    "the certificate of the HTTPS port: {0}. Clients refuse it; replace the file",
                    problem);
        }
        stores.install(taken, authorities);
        credentials = taken;
        unsure = true;
        return taken.toString();
    }

    private String take(AuthoritiesFile file) throws CertificateFileException {
        var taken = file.read();
        stores.install(Objects.requireNonNull(credentials), taken);
        authorities = taken;
        unsure = true;
        return taken.size() + " from " + file.file();
    }
}
