package io.concord.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Remembers how far PostgreSQL's primary had written at which time. Once the application has read a replica, a thread reads the
 * position after each change of a followed table. So neither a writer nor a load waits for the primary. Thread-safe.
 */
final class PrimaryPositions implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PrimaryPositions.class.getName());
    private static final int SAMPLES_MAX = 1_024;
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Database database;
    private final Deque<Sample> newestFirst = new ConcurrentLinkedDeque<>();
    private final ScheduledThreadPoolExecutor timer;
    private volatile boolean isNeeded;
    private volatile String failure = "";

    /** The other parts precede the reading of the position. */
    private record Sample(long version, long stamp, long nanos, Replication.Position position) {}

    PrimaryPositions(Database database) {
        this.database = database;
        var threads = new CustomizableThreadFactory("concord-replicas-");
        threads.setDaemon(true);
        timer = new ScheduledThreadPoolExecutor(1, threads);
    }

    void start(DataSource primary, Duration pause, BooleanSupplier isRunning) {
        Runnable round = () -> {
            try {
                if (isNeeded && isRunning.getAsBoolean()) {
                    update(primary);
                }
            } catch (SQLException | RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "The position of the primary cannot be read", e);
                failure = String.valueOf(e.getMessage());
                isNeeded = false;
            }
        };
        timer.scheduleWithFixedDelay(round, 0, pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void update(DataSource primary) throws SQLException {
        long version = database.changes().version();
        long stamp = database.changes().stamp();
        long nanos = System.nanoTime();
        var last = newestFirst.peekFirst();
        // The stamp also rises with other caches, and can rise just after the version.
        if (last != null
                && !database.isForgotten(last.nanos())
                && nanos - last.nanos() < RENEWAL_NANOS
                && (stamp == last.stamp() || (version >= 0 && version == last.version()))) {
            return;
        }
        try (var connection = ObservedDataSources.unobserved(primary);
                var autoCommit = AutoCommit.on(connection)) {
            if (Replication.isReplica(connection)) {
                throw new SQLException("the primary DataSource leads to a replica, too");
            }
            newestFirst.addFirst(new Sample(version, stamp, nanos, Replication.written(autoCommit.connection())));
        }
        failure = "";
        if (newestFirst.size() > SAMPLES_MAX) {
            newestFirst.removeLast();
        }
    }

    /** Returns whether a position was read after this {@link System#nanoTime}. The first call begins the reading. */
    boolean hasNewerThan(long nanos) {
        isNeeded = true;
        var last = newestFirst.peekFirst();
        return last != null && last.nanos() - nanos > 0;
    }

    /** Returns the latest {@link System#nanoTime} before which a replica at this position has all commits. */
    OptionalLong timeOf(Replication.Position replayed) {
        return newestFirst.stream()
                .filter(sample -> replayed.includes(sample.position()))
                .mapToLong(Sample::nanos)
                .findFirst();
    }

    boolean hasHistoryOf(Replication.Position replayed) {
        return newestFirst.stream()
                .anyMatch(sample -> sample.position().history().equals(replayed.history()));
    }

    /** Returns why the last reading has failed; empty if it has not. */
    String failure() {
        return failure;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
