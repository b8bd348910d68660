package io.concord.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * A transaction of Concord on a connection with auto-commit. Closing it without a commit rolls it back. It has the database's usual
 * isolation: a serializable poll could abort writers, and a dirty read would evict before the commit. SQL sets the isolation for this
 * transaction alone, because a setting of the session can reach other clients through PgBouncer.
 */
final class Transaction implements AutoCloseable {
    private final Connection connection;
    private final Dialect dialect;
    private boolean isCommitted;

    Transaction(Connection connection, Dialect dialect) throws SQLException {
        this.connection = connection;
        this.dialect = dialect;
        if (dialect.isMysql()) {
            execute("set transaction isolation level repeatable read");
            execute("start transaction");
        } else {
            execute("start transaction isolation level read committed");
        }
    }

    void commit() throws SQLException {
        end("commit");
        isCommitted = true;
    }

    @Override
    public void close() throws SQLException {
        if (!isCommitted) {
            end("rollback");
        }
    }

    /** Overrides MariaDB's {@code completion_type}. */
    private void end(String verb) throws SQLException {
        execute(dialect.isMysql() ? verb + " and no chain no release" : verb);
    }

    void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
