package io.concord.jdbc;

import io.concord.cache.adapter.sql.Operation;
import io.concord.spring.TableChanges;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reads the rows that the triggers write. Every instance evicts their tables, and then deletes exactly those rows. So a row that is gone
 * has been evicted everywhere. One further row names the caches that own the table: others would delete its rows unseen.
 *
 * @param name quoted
 */
record ChangeTable(Catalog catalog, String name, TableChanges changes) {
    /** A row stores the position in this list. */
    static final List<Operation> OPERATIONS = List.of(Operation.INSERT, Operation.UPDATE, Operation.DELETE);

    private static final long OWNER = -1;

    /** MariaDB scans the table for a list of 1,000 ids, and then waits for open writers. */
    private static final int ROWS_MAX = 900;

    private record Row(long id, String table, int operation) {}

    /** Returns whether all rows were read. */
    boolean evictAndDelete(Connection connection) throws SQLException {
        if (catalog.dialect.isMysql() && hasOnlyOwner(connection)) {
            return true;
        }
        var ids = new ArrayList<String>();
        var tables = new HashSet<String>();
        String owner = null;
        var transaction = new Transaction(connection, catalog.dialect);
        var rows = transaction.query(
                "select id, table_name, operation from " + name + " order by id limit " + ROWS_MAX,
                row -> new Row(row.getLong(1), row.getString(2), row.getInt(3)));
        for (var row : rows) {
            if (row.id() == OWNER) {
                owner = row.table();
            } else {
                ids.add(Long.toString(row.id()));
                tables.addAll(catalog.changedBy(row.table(), OPERATIONS.get(row.operation())));
            }
        }
        if (owner == null) {
            claim(transaction);
            return false;
        }
        requireOwner(owner);
        if (!ids.isEmpty()) {
            changes.evict(tables);
            var target = catalog.dialect.isMysql() ? "c from " + name + " c force index (primary)" : "from " + name;
            transaction.run("delete " + target + " where id in (" + String.join(",", ids) + ")");
        }
        return ids.size() < ROWS_MAX - 1;
    }

    /** Saves an idle poll two round trips. With auto-commit, MariaDB locks no row at any isolation, and a dirty read hides only evicted rows. */
    private boolean hasOnlyOwner(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.setQueryTimeout(Dialect.QUERY_SECONDS_MAX);
            var rows = statement.executeQuery("select id, table_name from " + name + " limit 2");
            return rows.next()
                    && rows.getLong(1) == OWNER
                    && changes.identity().equals(rows.getString(2))
                    && !rows.next();
        }
    }

    Optional<String> owner(Connection connection) throws SQLException {
        return new Transaction(connection, catalog.dialect)
                .query("select table_name from " + name + " where id = " + OWNER, row -> row.getString(1)).stream()
                        .findAny();
    }

    /** An earlier owner may have deleted rows, so every table counts as changed. */
    private void claim(Transaction transaction) throws SQLException {
        // A generated id would become the session's last id. The triggers use no negative ids.
        long id = ThreadLocalRandom.current().nextLong(-Long.MAX_VALUE, OWNER);
        var dialect = catalog.dialect;
        var rows = name + " (id, table_name, operation) values (" + id + ", " + dialect.literal(Effect.EVERY_TABLE)
                + ", 0), (" + OWNER + ", " + dialect.literal(changes.identity()) + ", 0)";
        transaction.run(
                dialect.isMysql() ? "insert ignore into " + rows : "insert into " + rows + " on conflict do nothing");
    }

    private void requireOwner(String owner) {
        if (!owner.equals(changes.identity())) {
            throw new CannotFollowException(
                    "its changes belong to another cluster or cache-prefix (" + owner + ", and this is "
                            + changes.identity() + ")",
                    "Use that one. If it is gone, run: delete from " + name + " where id = " + OWNER);
        }
    }
}
