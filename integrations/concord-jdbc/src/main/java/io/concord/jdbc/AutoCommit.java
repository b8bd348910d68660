package io.concord.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/** Switches auto-commit on for a borrowed connection, until it is closed. Concord changes no other setting of such a connection. */
record AutoCommit(Connection connection, boolean wasOn) implements AutoCloseable {
    /** The switch commits, and some pools pass on the open transaction of the last borrower. Its writes are rolled back first. */
    static AutoCommit on(Connection connection) throws SQLException {
        boolean wasOn = connection.getAutoCommit();
        if (!wasOn) {
            if (!hasOnlySettings(connection)) {
                connection.rollback();
            }
            connection.setAutoCommit(true);
        }
        return new AutoCommit(connection, wasOn);
    }

    /** On PostgreSQL, a rollback also undoes {@code SET}, and HikariCP leaves its schema and its initial SQL uncommitted. */
    private static boolean hasOnlySettings(Connection connection) throws SQLException {
        if (Dialect.of(connection.getMetaData()) != Dialect.POSTGRESQL) {
            return false;
        }
        try (var statement = connection.createStatement();
                var row = statement.executeQuery("select txid_current_if_assigned() is null")) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException transactionHasFailed) {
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
