package io.concord.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** The queries that tell whether a server is a replica, and how far it has come. They need no privilege. */
final class Replication {
    private static final Pattern QUERY =
            Pattern.compile("(?is)(?:[\\s(]++|/\\*.*?\\*/|(?:--|#)[^\\n]*+)*+(?:select|with|table|values)\\b");
    private static final Pattern ABOUT_LAST_STATEMENT = Pattern.compile("(?i)\\b(?:found_rows|row_count)\\s*\\(");

    /** The header of a page in PostgreSQL's write-ahead log. No record fits into this size beside the shorter header. */
    private static final int HEADER_BYTES_MAX = 40;

    /**
     * A place in PostgreSQL's write-ahead log.
     *
     * @param history names the cluster, its timeline and the database. Only positions of one history can be compared
     */
    record Position(String history, long bytes) {
        boolean includes(Position other) {
            return history.equals(other.history) && bytes >= other.bytes;
        }
    }

    /** @param keepsSnapshot whether the open transaction can still read older data */
    record Replay(Position position, boolean keepsSnapshot) {}

    private Replication() {}

    /**
     * Returns whether the application cannot notice a query of this class before its own statement. For example, {@code SET
     * TRANSACTION} must come first in its transaction.
     */
    static boolean mayAskBefore(String sql) {
        return QUERY.matcher(sql).lookingAt()
                && !ABOUT_LAST_STATEMENT.matcher(sql).find();
    }

    /** A server of MariaDB has a heartbeat period while it has a primary, also if the replication is stopped. */
    static boolean isReplica(Connection connection) throws SQLException {
        var query = switch (Dialect.of(connection.getMetaData())) {
            case POSTGRESQL -> "select 1 where pg_is_in_recovery()";
            case MYSQL -> "select 1 from dual where @@read_only or @@innodb_read_only";
            case MARIADB -> """
                    show global status where variable_name in ('Slaves_running', 'Slave_heartbeat_period')
                    and (value > 0 or concat(@@read_only) not in ('0', 'OFF'))""";
            case H2 -> "";
        };
        return !query.isEmpty() && !firstRow(connection, query).isEmpty();
    }

    /** Returns a position that includes each commit so far, also with {@code synchronous_commit=off}. Fails on a replica. */
    static Position written(Connection primary) throws SQLException {
        var row = firstRow(primary, """
                select concat_ws(' ', system_identifier, ('x' || left(pg_walfile_name(lsn), 8))::bit(32)::int, current_database()),
                  lsn - '0/0', current_setting('wal_block_size')
                from pg_control_system(), pg_current_wal_insert_lsn() lsn""");
        long bytes = Long.parseLong(row.get(1));
        long inPage = bytes % Long.parseLong(row.get(2));
        // The position skips the header of an empty page, which a replica passes only with the next write.
        return new Position(row.get(0), inPage <= HEADER_BYTES_MAX ? bytes - inPage : bytes);
    }

    /** Returns empty if the server has been promoted. A failure leaves the application's transaction usable. */
    static Optional<Replay> replayed(Connection replica) throws SQLException {
        var savepoint = replica.getAutoCommit() ? null : replica.setSavepoint();
        try {
            var row = firstRow(replica, """
                    select concat_ws(' ', system_identifier, greatest(timeline_id, min_recovery_end_timeline), current_database()),
                      pg_last_wal_replay_lsn() - '0/0', current_setting('transaction_isolation')
                    from pg_control_system(), pg_control_checkpoint(), pg_control_recovery() where pg_is_in_recovery()""");
            return row.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Replay(
                            new Position(row.get(0), Long.parseLong(row.get(1))),
                            savepoint != null && !row.get(2).equals("read committed")));
        } catch (SQLException e) {
            if (savepoint != null) {
                replica.rollback(savepoint);
            }
            throw e;
        } finally {
            if (savepoint != null) {
                replica.releaseSavepoint(savepoint);
            }
        }
    }

    /** Returns an empty list if there is no row, and 0 for a null. */
    private static List<String> firstRow(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var row = new ArrayList<String>();
            int columns = rows.next() ? rows.getMetaData().getColumnCount() : 0;
            for (int column = 1; column <= columns; column++) {
                row.add(Objects.requireNonNullElse(rows.getString(column), "0"));
            }
            return row;
        }
    }
}
