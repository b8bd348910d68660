package io.concord.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/** Switches auto-commit on for a borrowed connection, until it is closed. Concord changes no other setting of such a connection. */
record AutoCommit(Connection connection, boolean wasOn) implements AutoCloseable {
    /** The switch commits, and some pools pass on the open transaction of the last borrower. Its writes are rolled back first. */
    static AutoCommit on(Connection connection) throws SQLException {
        boolean wasOn = connection.getAutoCommit();
        if (!wasOn) {
            if (!commitsSettings(connection)) {
                connection.rollback();
            }
            connection.setAutoCommit(true);
        }
        return new AutoCommit(connection, wasOn);
    }

    /**
     * Commits a transaction of PostgreSQL that has not written. A rollback would undo {@code SET}, and HikariCP leaves its schema and its
     * initial SQL uncommitted. Check and commit are one request, because the check takes a snapshot. After a write, it divides by zero.
     */
    private static boolean commitsSettings(Connection connection) throws SQLException {
        if (Dialect.of(connection.getMetaData()) != Dialect.POSTGRESQL) {
            return false;
        }
        try (var statement = connection.createStatement()) {
            statement.execute("select 1 / (txid_current_if_assigned() is null)::int as concord_has_no_writes; commit");
            return true;
        } catch (SQLException hasWrittenOrFailed) {
            return false;
        }
    }

    @Override
    public void close() throws SQLException {
        if (!wasOn) {
            try {
                connection.setAutoCommit(false);
            } catch (SQLException e) {
                // The next borrower could not roll back.
                connection.abort(Runnable::run);
                throw e;
            }
        }
    }
}
