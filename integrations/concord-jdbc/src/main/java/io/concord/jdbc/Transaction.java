package io.concord.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs SQL as a transaction that begins and ends in one request, so an instance that loses its network leaves no lock behind.
 *
 * <p>The transaction has the database's usual isolation: a serializable poll could abort writers, and a dirty read would evict before the
 * commit. SQL sets the isolation for this transaction alone, because a setting of the session can reach other clients through PgBouncer.
 *
 * @param connection has auto-commit
 */
record Transaction(Connection connection, Dialect dialect) {
    /** Overrides MariaDB's {@code completion_type}. */
    static final String MARIADB_ROLLBACK = "rollback and no chain no release";

    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private interface Ending extends AutoCloseable {
        @Override
        void close() throws SQLException;
    }

    /** @param sql only PostgreSQL takes several statements */
    void run(String sql) throws SQLException {
        query(sql, row -> true);
    }

    <T> List<T> query(String sql, RowReader<T> reader) throws SQLException {
        try (var statement = connection.createStatement()) {
            if (dialect.isMysql()) {
                statement.execute("set transaction isolation level repeatable read");
                // After a failure or a hit of the query cache, the isolation would apply to the next borrower.
                Ending reset = () -> statement.execute(MARIADB_ROLLBACK);
                try (reset) {
                    return send(sql, reader);
                }
            }
            try {
                return send("start transaction isolation level read committed; " + sql + "; commit", reader);
            } catch (SQLException e) {
                // The failure has released the locks already.
                Ending rollback = () -> statement.execute("rollback");
                try (rollback) {
                    throw e;
                }
            }
        }
    }

    private <T> List<T> send(String sql, RowReader<T> reader) throws SQLException {
        var values = new ArrayList<T>();
        try (var statement = connection.createStatement()) {
            statement.setQueryTimeout(Dialect.QUERY_SECONDS_MAX);
            boolean hasRows = statement.execute(sql);
            while (!hasRows && statement.getUpdateCount() >= 0) {
                hasRows = statement.getMoreResults();
            }
            if (hasRows) {
                var rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(reader.read(rows));
                }
            }
        }
        return values;
    }
}
