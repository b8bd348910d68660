package io.concord.jdbc;

import io.concord.spring.TableChanges;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/** Notices that a followed table of MariaDB may have been truncated, which fires no trigger. A later insert fires one. For one thread. */
final class Truncations {
    private Set<Fact> empty = Set.of();
    private long stamp;

    /** Returns whether a table is empty that has had rows since the last call. */
    boolean haveHappened(Connection connection, Catalog catalog, TableChanges changes) throws SQLException {
        long before = changes.stamp();
        var found = new HashSet<Fact>();
        try (var statement = connection.createStatement()) {
            statement.setQueryTimeout(Dialect.QUERY_SECONDS_MAX);
            for (var table : catalog.all(Fact.Kind.TABLE)
                    .filter(fact -> catalog.isFollowed(catalog.name(fact)))
                    .toList()) {
                try (var rows =
                        statement.executeQuery("select 1 from " + catalog.dialect.quoted(table.name()) + " limit 1")) {
                    if (!rows.next()) {
                        found.add(table);
                    }
                }
            }
        }
        boolean hadRows = found.stream()
                .anyMatch(table -> !empty.contains(table)
                        || changes.of(catalog.name(table)).isChangedSince(stamp)
                        || changes.of(Effect.EVERY_TABLE).isChangedSince(stamp));
        empty = found;
        stamp = before;
        return hadRows;
    }
}
