package io.concord.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Keeps the stale data of replicas out of the caches. A read from a replica of PostgreSQL counts like one from an old snapshot: it has
 * the time of the newest of the {@link PrimaryPositions} that the replica has replayed. Loads from other replicas are not cached.
 * Thread-safe.
 */
// Justification: each application context has its own state.
@SuppressWarnings("ThreadLocalUsage")
final class Replicas {
    private static final List<Class<?>> DRIVERS = Stream.of(
                    "org.postgresql.PGConnection", "org.mariadb.jdbc.Connection", "com.mysql.cj.jdbc.JdbcConnection")
            .filter(name -> ClassUtils.isPresent(name, Replicas.class.getClassLoader()))
            .<Class<?>>map(name -> ClassUtils.resolveClassName(name, Replicas.class.getClassLoader()))
            .toList();

    /** A server of MariaDB or MySQL can change its role and keep its connections. */
    private static final long ROLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Outside of loads, a connection asks for the replica's position at most once in this time. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int READS_MAX = 16;

    final PrimaryPositions positions;

    private final Database database;

    /** Precedes the first reading of the catalog, so no data of this time is stored. */
    private final long startNanos = System.nanoTime();

    /** The roles by physical connection and by its read-only mode, with which some drivers switch to a replica. */
    private final Map<Connection, Map<Boolean, Role>> roles = Collections.synchronizedMap(new WeakHashMap<>());

    /** The thread's reads from replicas. Both times rise from the first to the last. */
    private final ThreadLocal<@Nullable Deque<Read>> reads = new ThreadLocal<>();

    private record Read(long nanos, long dataNanos) {}

    Replicas(Database database) {
        this.database = database;
        this.positions = new PrimaryPositions(database);
    }

    /** Returns null if the followed database can have no replicas. */
    @Nullable Role roleOf(Connection connection, boolean isReadOnly) throws SQLException {
        return database.catalog().dialect == Dialect.H2
                ? null
                : roles.computeIfAbsent(physical(connection), first -> new ConcurrentHashMap<>())
                        .computeIfAbsent(isReadOnly, first -> new Role());
    }

    private static Connection physical(Connection connection) throws SQLException {
        for (var type : DRIVERS) {
            if (connection.isWrapperFor(type)) {
                return (Connection) JdbcProxy.targetOf(connection.unwrap(type));
            }
        }
        return connection;
    }

    /** Returns the time of the oldest data in the thread's transaction or session, which may have read a replica since it began. */
    OptionalLong oldestData(OptionalLong beganNanos) {
        var own = reads.get();
        if (own != null && beganNanos.isPresent()) {
            for (var read : own) {
                if (read.nanos() - beganNanos.getAsLong() >= 0 && read.dataNanos() - beganNanos.getAsLong() < 0) {
                    return OptionalLong.of(read.dataNanos());
                }
            }
        }
        return beganNanos;
    }

    private void remember(long dataNanos) {
        var own = Objects.requireNonNullElseGet(reads.get(), ArrayDeque<Read>::new);
        reads.set(own);
        own.removeIf(read -> read.dataNanos() - dataNanos >= 0);
        own.addLast(new Read(System.nanoTime(), dataNanos));
        if (own.size() > READS_MAX) {
            long oldest = own.removeFirst().dataNanos();
            own.addFirst(new Read(own.removeFirst().nanos(), oldest));
        }
    }

    /** The role of the server behind one physical connection. Only the borrower of that connection uses it. */
    final class Role {
        private boolean isKnown;
        private boolean isReplica;
        private String obstacle = "";
        private long askedNanos;

        /** The replica has all commits before this time. */
        private long replayedNanos = startNanos;

        /** The next statement sees all commits before this time. */
        private long visibleNanos = startNanos;

        boolean isReplica() {
            return isReplica;
        }

        /**
         * Asks the server before a statement, if that is due.
         *
         * @param isUnsure whether the connection can be in a transaction that JDBC does not show
         */
        void update(Connection connection, String sql, boolean isLoad, boolean isUnsure) throws SQLException {
            var dialect = database.catalog().dialect;
            long age = System.nanoTime() - askedNanos;
            if ((!isKnown || (dialect.isMysql() && age >= ROLE_NANOS)) && Replication.mayAskBefore(sql)) {
                askRole(physical(connection), dialect);
            }
            if (isReplica
                    && dialect == Dialect.POSTGRESQL
                    && positions.hasNewerThan(replayedNanos)
                    && !isUnsure
                    && ((isLoad && obstacle.isEmpty()) || age >= PAUSE_NANOS)
                    && Replication.mayAskBefore(sql)) {
                askPosition(physical(connection));
            }
        }

        private void askRole(Connection connection, Dialect followed) throws SQLException {
            try {
                isReplica = Dialect.of(connection.getMetaData()) == followed && Replication.isReplica(connection);
            } catch (CannotFollowException ofAnotherProduct) {
                isReplica = false;
            }
            obstacle = followed.isMysql()
                    ? "it reads a server that is read-only or has a primary. Only replicas of PostgreSQL are followed"
                    : "";
            isKnown = true;
            askedNanos = System.nanoTime();
        }

        private void askPosition(Connection connection) {
            askedNanos = System.nanoTime();
            try {
                Replication.replayed(connection).ifPresentOrElse(this::advance, () -> isKnown = false);
            } catch (SQLException e) {
                obstacle = "it reads a replica that does not tell its position: " + e.getMessage();
            }
        }

        private void advance(Replication.Replay replay) {
            obstacle = positions.hasHistoryOf(replay.position())
                    ? ""
                    : "it reads a replica of another database or timeline";
            replayedNanos = positions.timeOf(replay.position()).orElse(replayedNanos);
            if (!replay.keepsSnapshot()) {
                endSnapshot();
            }
        }

        void endSnapshot() {
            visibleNanos = replayedNanos;
        }

        void noteRead(Effect effect, @Nullable Recording load) {
            if (isReplica) {
                remember(visibleNanos);
            }
            if (load != null && isReplica) {
                load.age(visibleNanos);
                load.doubt(obstacle);
                var failure = positions.failure();
                load.doubt(
                        failure.isEmpty()
                                ? ""
                                : "it reads a replica, and the position of the primary is unknown: " + failure);
            } else if (load != null && !isKnown && !effect.reads().isEmpty()) {
                load.discard();
            }
        }
    }
}
