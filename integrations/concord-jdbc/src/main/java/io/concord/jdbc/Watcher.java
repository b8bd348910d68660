package io.concord.jdbc;

import io.concord.jdbc.ConcordDatabaseProperties.Initialization;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the catalog current, and reads the change table. The {@link TableLists} have a second thread, because hits need them while the
 * first one waits for a full pool.
 */
final class Watcher implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Watcher.class.getName());

    /** Without triggers, only a change of the schema from outside needs this check. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long INSTALL_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int FIRST_ROUNDS = 3;

    private final Database database;
    private final TableLists lists;
    private final Connections connections;
    private final ConcordDatabaseProperties settings;
    private final List<Thread> threads =
            List.of(new Thread(this::run, "concord-database"), new Thread(this::runLists, "concord-table-lists"));

    private final MariadbDdl mariadbDdl = new MariadbDdl();
    private final ChangeTableChoice choice;
    private final Definers definers;
    private volatile boolean isClosed;

    // Only one thread at a time uses these.
    private Set<Fact> version = Set.of();
    private @Nullable Triggers adoptedTriggers;
    private @Nullable ChangeTable changeTable;
    private boolean followsOutside;
    private boolean isIncomplete;
    private List<String> migration = List.of();
    private List<String> loggedMigration = List.of();
    private long checkedNanos;
    private long installNanos = System.nanoTime();
    private String failure = "";

    Watcher(Database database, TableLists lists, Connections connections, ConcordDatabaseProperties settings) {
        this.database = database;
        this.lists = lists;
        this.connections = connections;
        this.settings = settings;
        this.choice = new ChangeTableChoice(database, settings.tables(), wantsTriggers());
        this.definers = new Definers(settings.initializeSchema() == Initialization.ALWAYS);
        threads.forEach(thread -> thread.setDaemon(true));
    }

    /**
     * Runs the first rounds on this thread, so that the first calls are cached. An unavailable database or cluster does not stop it.
     *
     * @throws CannotFollowException if the settings do not suit the database
     */
    void start() {
        try {
            updateLists();
            for (int round = 0; round < FIRST_ROUNDS && !round(); round++) {
                LOG.log(Level.DEBUG, "the change table needs another round");
            }
        } catch (SQLException | RuntimeException e) {
            if (e instanceof CannotFollowException refusal && !database.isKnown()) {
                throw refusal;
            }
            failed(e);
        }
        threads.forEach(Thread::start);
    }

    private void runLists() {
        while (!isClosed) {
            try {
                updateLists();
            } catch (RuntimeException e) {
                LOG.log(Level.DEBUG, "the cache manager is unavailable", e);
            }
            LockSupport.parkNanos(settings.pause().toNanos());
        }
    }

    private void updateLists() {
        if (!connections.isStopped() && database.changes().isCurrent()) {
            lists.update(System.nanoTime());
        }
    }

    private void run() {
        while (!isClosed) {
            boolean isComplete = true;
            try {
                isComplete = connections.isStopped() || round();
            } catch (SQLException | RuntimeException e) {
                failed(e);
            }
            if (isComplete) {
                LockSupport.parkNanos(settings.pause().toNanos());
            }
        }
    }

    private void failed(Exception e) {
        if (connections.isStopped()) {
            return;
        }
        var text = String.valueOf(e.getMessage());
        if (failure.isEmpty() || (e instanceof CannotFollowException && !text.equals(failure))) {
            LOG.log(
                    Level.WARNING,
                    e instanceof CannotFollowException
                            ? text + " Until then, the methods of following caches run."
                            : "The changes of the database cannot be read. If that lasts, the methods of following caches run: "
                                    + text);
        }
        failure = text;
    }

    /** Returns false if the next round is due at once. */
    private boolean round() throws SQLException {
        long began = System.nanoTime();
        boolean isConnected = database.changes().isCurrent();
        if (!isConnected && choice.needsCluster()) {
            return true;
        }
        long checkNanos = followsOutside ? settings.lag().toNanos() / 3 : CHECK_NANOS;
        boolean checks =
                !database.isKnown() || began - checkedNanos >= checkNanos || (isConnected && database.hasOldCatalog());
        if (!checks && !(isConnected && changeTable != null)) {
            return true;
        }
        Connections.Work<Boolean> work = connection -> {
            if (checks) {
                check(connection);
                checkedNanos = began;
            }
            return !isConnected || catchUp(connection);
        };
        boolean isComplete = followsOutside ? connections.poll(work) : connections.borrow(work);
        if (!isComplete) {
            return false;
        }
        if (!failure.isEmpty() && isConnected) {
            failure = "";
            LOG.log(Level.INFO, "The changes of the database are read again");
        }
        return true;
    }

    /** Returns false if the change table has more rows. */
    private boolean catchUp(Connection connection) throws SQLException {
        if (changeTable != null) {
            if (!changeTable.evictAndDelete(connection)) {
                return false;
            }
            database.caughtUp(checkedNanos);
        }
        return true;
    }

    private void check(Connection connection) throws SQLException {
        refresh(connection);
        if (adoptedTriggers != null
                && (isIncomplete || !migration.isEmpty())
                && settings.initializeSchema() == Initialization.ALWAYS
                && System.nanoTime() - installNanos >= 0) {
            install(connection, adoptedTriggers);
            refresh(connection);
        }
        if (adoptedTriggers != null
                && adoptedTriggers.hasTable()
                && database.catalog().dialect == Dialect.MARIADB
                && definers.check(connection, adoptedTriggers)) {
            refresh(connection);
        }
        logMigration();
        var catalog = database.catalog();
        if (followsOutside
                && catalog.dialect.isMysql()
                && mariadbDdl.mayHaveChangedRows(connection, catalog, database.changes())) {
            database.forgetAll();
        }
    }

    /** A function of another owner must not keep new tables from getting their triggers. */
    private void install(Connection connection, Triggers triggers) {
        try {
            triggers.migrate(connection);
        } catch (SQLException e) {
            installNanos = System.nanoTime() + INSTALL_PAUSE_NANOS;
            LOG.log(
                    loggedMigration.isEmpty() ? Level.WARNING : Level.DEBUG,
                    "The trigger function was not replaced: " + e.getMessage());
        }
        try {
            triggers.install(connection);
        } catch (SQLException e) {
            installNanos = System.nanoTime() + INSTALL_PAUSE_NANOS;
            LOG.log(Level.WARNING, "The triggers were not created, and will be tried again: " + e.getMessage());
        }
    }

    private void logMigration() {
        if (!migration.isEmpty() && !migration.equals(loggedMigration)) {
            LOG.log(
                    Level.ERROR,
                    "The trigger function of an earlier release of Concord changes the result of lastval(), so writers can"
                            + " store wrong ids. Run this SQL as the owner of the function:"
                            + Triggers.script(migration));
        }
        loggedMigration = migration;
    }

    private void refresh(Connection connection) throws SQLException {
        long stamp = database.changes().stamp();
        var dialect = Dialect.of(connection.getMetaData());
        var present = dialect.version(connection);
        if (dialect == Dialect.MARIADB
                && (mariadbDdl.mayHaveRun(connection, database.catalog()) || database.hasOldCatalog())) {
            version = Set.of();
        }
        var catalog = present.isEmpty() || !present.equals(version)
                ? new Catalog(dialect, dialect.facts(connection), settings.tables())
                : database.catalog();
        if (database.isKnown() && catalog.facts.equals(database.catalog().facts)) {
            database.confirm(stamp);
        } else {
            adopt(
                    catalog,
                    new Triggers(catalog, choice.choose(connection, catalog)),
                    stamp,
                    Database.addressOf(connection));
        }
        version = present;
    }

    private void adopt(Catalog catalog, Triggers triggers, long stamp, String address) {
        followsOutside = followsOutside(catalog.dialect, triggers);
        var unreported = followsOutside ? triggers.unreported() : Set.<String>of();
        if (!database.isKnown()) {
            introduce(catalog, triggers);
        }
        if (!unreported.isEmpty() && !isIncomplete && settings.initializeSchema() != Initialization.ALWAYS) {
            LOG.log(
                    Level.WARNING,
                    "Results of " + new TreeSet<>(unreported)
                            + " are not cached, because outside changes would not be seen. Run this SQL,"
                            + " or set concord.database.initialize-schema=always:"
                            + Triggers.script(triggers.additions()));
        }
        adoptedTriggers = triggers;
        migration = triggers.migration();
        isIncomplete = !unreported.isEmpty();
        changeTable = followsOutside && triggers.hasTable()
                ? new ChangeTable(catalog, triggers.table(), database.changes())
                : null;
        database.adopt(new Database.Schema(catalog, address, followsOutside, unreported, stamp));
    }

    /** H2 ignores the settings, so that tests can have those of production. */
    private boolean followsOutside(Dialect dialect, Triggers triggers) {
        if (dialect == Dialect.MYSQL && wantsTriggers()) {
            throw new CannotFollowException(
                    "outside changes are followed only on PostgreSQL and MariaDB",
                    "Remove concord.database.max-lag and concord.database.initialize-schema");
        }
        return hasTriggers(dialect) && (wantsTriggers() || triggers.hasTable());
    }

    private boolean wantsTriggers() {
        return settings.maxLag() != null || settings.initializeSchema() == Initialization.ALWAYS;
    }

    private static boolean hasTriggers(Dialect dialect) {
        return dialect == Dialect.POSTGRESQL || dialect == Dialect.MARIADB;
    }

    private void introduce(Catalog catalog, Triggers triggers) {
        LOG.log(
                Level.INFO,
                "Caches follow the tables " + settings.tables()
                        + (followsOutside
                                ? ", with outside changes after "
                                        + settings.lag().toMillis() + " ms at most"
                                : ". Only the application's own changes are seen"));
        if (!catalog.unknownTables().isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "concord.database.tables names " + catalog.unknownTables()
                            + ", but the database has no such table. For a view, list the tables that it reads");
        }
        if (settings.initializeSchema() == Initialization.PRINT && hasTriggers(catalog.dialect)) {
            LOG.log(
                    Level.INFO,
                    "The SQL for outside changes:\n-- Add" + Triggers.script(triggers.creation()) + "\n-- Remove"
                            + Triggers.script(triggers.removal()));
        }
    }

    /** Does not interrupt the threads, because that would close the files of an embedded database. */
    @Override
    public void close() {
        isClosed = true;
        connections.stop();
        threads.forEach(LockSupport::unpark);
        try {
            for (var thread : threads) {
                thread.join(settings.lag().toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
