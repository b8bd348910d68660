package io.concord.server.provider;

import com.nimbusds.jose.jwk.JWK;
import io.concord.core.doctor.Thresholds;
import io.concord.server.config.ProviderKey;
import io.concord.server.service.NamedThreads;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Owns the keys of the identity provider. One thread reads them, regularly and for tokens of an unknown key. If that fails, the last
 * keys stay for {@link Thresholds#PROVIDER_KEYS_AGE_MAX}. Thread-safe; a token of a known key never waits.
 */
public final class ProviderKeys implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ProviderKeys.class.getName());

    /** Shortest time between two reads that tokens cause. */
    private static final Duration DEMAND_INTERVAL = Duration.ofSeconds(5);

    /** Until so long after the start of a read, one request may wait for it. */
    private static final Duration ONE_WAITS = Duration.ofSeconds(3);

    /** The same for all other requests, if the last read succeeded. Short, because they can hold all threads of the container. */
    private static final Duration ALL_WAIT = Duration.ofMillis(500);

    private final ProviderKey source;
    private final Optional<SavedKeys> saved;
    private final InstantSource clock;
    private final Semaphore longWait = new Semaphore(1);
    private final ScheduledExecutorService reader =
            Executors.newSingleThreadScheduledExecutor(new NamedThreads("concord-provider-keys"));

    private volatile KeySet last = KeySet.NONE;
    private volatile @Nullable Exception failure;
    private Read newest = new Read(0, new CountDownLatch(0));
    private Instant demandedAt = Instant.EPOCH;

    private record Read(long startNanos, CountDownLatch done) {
        boolean isRunning() {
            return done.getCount() > 0;
        }

        boolean await(Duration sinceStart) {
            try {
                return done.await(startNanos + sinceStart.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    public ProviderKeys(ProviderKey source, Path dataDir, InstantSource clock) {
        this.source = source;
        this.saved = source.isRemote()
                ? Optional.of(new SavedKeys(dataDir.resolve("provider-keys.json"), source.source()))
                : Optional.empty();
        this.clock = clock;
    }

    /** Begins to read the keys, without waiting for a provider. The data directory must exist. */
    public void start(Duration interval) {
        if (saved.isPresent()) {
            last = saved.get().load();
            begin();
        } else {
            read();
        }
        reader.scheduleWithFixedDelay(this::begin, interval.toMillis(), interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the keys that are valid now. */
    public List<JWK> current() {
        var set = last;
        return clock.millis() - set.readAt().toEpochMilli() < Thresholds.PROVIDER_KEYS_AGE_MAX.toMillis()
                ? set.keys()
                : List.of();
    }

    /** Reads the keys again if the rate limit allows it, and waits briefly. Returns false if a read is still running. */
    public boolean refresh() {
        var read = demand();
        if (!longWait.tryAcquire()) {
            return read.await(failure == null ? ALL_WAIT : Duration.ZERO);
        }
        try {
            return read.await(ONE_WAITS);
        } finally {
            longWait.release();
        }
    }

    /** Returns the time of the last successful read; {@link Instant#EPOCH} if there was none. */
    public Instant readAt() {
        return last.readAt();
    }

    /** Returns why the last read failed; empty if it succeeded. */
    public Optional<Exception> failure() {
        return Optional.ofNullable(failure);
    }

    /** Returns the name of the setting that gives the keys. */
    public String setting() {
        return "mp.jwt.verify.publickey" + (source.isLocation() ? ".location" : "");
    }

    @Override
    public synchronized void close() {
        reader.shutdownNow();
    }

    private synchronized Read demand() {
        var now = clock.instant();
        if (!newest.isRunning() && Duration.between(demandedAt, now).abs().compareTo(DEMAND_INTERVAL) >= 0) {
            demandedAt = now;
            begin();
        }
        return newest;
    }

    private synchronized void begin() {
        if (newest.isRunning() || reader.isShutdown()) {
            return;
        }
        var done = new CountDownLatch(1);
        newest = new Read(System.nanoTime(), done);
        reader.execute(() -> {
            try {
                read();
            } finally {
                done.countDown();
            }
        });
    }

    private void read() {
        try {
            var set = new KeySet(List.copyOf(source.read().getKeys()), clock.instant());
            if (reader.isShutdown()) {
                return;
            }
            // Saved first, so that no restart brings back a key that this node has refused.
            saved.ifPresent(copy -> copy.save(set));
            last = set;
            if (failure != null) {
                LOG.log(Level.INFO, "the keys of the identity provider can be read again");
            }
            failure = null;
        } catch (IOException | RuntimeException e) {
            if (!e.toString().equals(String.valueOf(failure))) {
                var from = source.isLocation() ? " from " + source.source() : "";
                LOG.log(Level.WARNING, "the keys of the identity provider cannot be read" + from + ": " + e);
            }
            failure = e;
        }
    }
}
