package io.concord.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Gives the {@link Watcher} its connection. A poll uses a dedicated one beside the {@link Pool}, so that a full pool cannot stop it.
 * Other work borrows from the application. One thread at a time runs work; any thread may stop and resume.
 */
final class Connections {
    private static final System.Logger LOG = System.getLogger(Connections.class.getName());

    /** A new connection follows a change of the pool's address or credentials. */
    private static final long RENEWAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int SILENCE_MILLIS_MAX = 30_000;

    private final DataSource source;
    private final AtomicReference<@Nullable Connection> dedicated = new AtomicReference<>();
    private volatile boolean isStopped;

    // The origin and the session of the last borrowed connection.
    private Optional<Pool> pool = Optional.empty();
    private String session = "";

    private long attemptNanos;

    /** Why the last attempt to open a dedicated connection failed; empty if it did not. */
    private String obstacle = "";

    private boolean hasWarned;

    /** Gets a connection with auto-commit, and must leave it unchanged. */
    interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    Connections(DataSource source) {
        this.source = source;
    }

    <T> T borrow(Work<T> work) throws SQLException {
        replaceDedicated(null);
        var origin = Pool.behind(source);
        try (var connection = ObservedDataSources.unobserved(source);
                var autoCommit = AutoCommit.on(connection)) {
            var result = work.on(autoCommit.connection());
            session = origin.isPresent() ? sessionOf(connection) : "";
            pool = origin;
            return result;
        }
    }

    /** Borrows if there is no dedicated connection, or the source has switched to another pool. */
    <T> T poll(Work<T> work) throws SQLException {
        var connection = pool.isPresent() && pool.equals(Pool.behind(source)) ? dedicatedOf(pool.get()) : null;
        if (connection == null) {
            var result = borrow(work);
            warnOfBorrowing();
            return result;
        }
        try {
            return work.on(connection);
        } catch (SQLException e) {
            if (!connection.isValid(1)) {
                replaceDedicated(null);
            }
            throw e;
        }
    }

    private @Nullable Connection dedicatedOf(Pool origin) {
        long age = System.nanoTime() - attemptNanos;
        if (dedicated.get() != null ? age >= RENEWAL_NANOS : obstacle.isEmpty() || age >= RETRY_NANOS) {
            try {
                replaceDedicated(open(origin));
                obstacle = "";
            } catch (SQLException | RuntimeException e) {
                obstacle = String.valueOf(
                        NestedExceptionUtils.getMostSpecificCause(e).getMessage());
            }
            attemptNanos = System.nanoTime();
        }
        if (isStopped) {
            replaceDedicated(null);
        }
        return dedicated.get();
    }

    private Connection open(Pool origin) throws SQLException {
        var connection = origin.open();
        try {
            connection.setNetworkTimeout(Runnable::run, SILENCE_MILLIS_MAX);
            if (!sessionOf(connection).equals(session)) {
                // Either a wrapper changes the borrowed connections, or the pool has new settings.
                replaceDedicated(null);
                throw new SQLException("a new connection has another database, schema or role than a borrowed one");
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            JdbcUtils.closeConnection(connection);
            throw e;
        }
    }

    /** The result can contain a password. */
    private static String sessionOf(Connection connection) throws SQLException {
        var place = Database.addressOf(connection) + " " + connection.getSchema();
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select current_user")) {
            return row.next() ? place + " " + row.getString(1) : place;
        }
    }

    private void warnOfBorrowing() {
        var reason = pool.isEmpty() ? "use HikariCP, Tomcat's pool, DBCP2, Druid or c3p0" : obstacle;
        if (!hasWarned && !reason.isEmpty() && !(Pool.innermost(source) instanceof AbstractDriverBasedDataSource)) {
            hasWarned = true;
            LOG.log(
                    Level.WARNING,
                    "The poll for outside changes borrows from the application's pool, so a full pool stops the hits."
                            + " Concord could not open a dedicated connection, and keeps trying: " + reason);
        }
    }

    private void replaceDedicated(@Nullable Connection next) {
        JdbcUtils.closeConnection(dedicated.getAndSet(next));
    }

    /** Closes the dedicated connection, which fails a running poll. */
    void stop() {
        isStopped = true;
        replaceDedicated(null);
    }

    void resume() {
        isStopped = false;
    }

    boolean isStopped() {
        return isStopped;
    }
}
