package io.concord.it.presets;

import io.concord.it.presets.Shop.Kind;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The database of all instances. Hibernate's rows are in PostgreSQL, and the others in memory. */
final class Rows {
    static final int COUNT = 24;

    final String url;
    private final Map<List<Object>, Row> rows = new ConcurrentHashMap<>();

    static final class Row {
        /** The version of the last change that has returned. */
        volatile long floor;

        final AtomicLong loads = new AtomicLong();
        private volatile long version;
    }

    Rows(String url) throws SQLException {
        this.url = url;
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute("drop table if exists Price; create table Price (id int primary key, amount bigint)");
            statement.execute("insert into Price select id, 0 from generate_series(0, " + COUNT + ") as id");
        }
    }

    Row row(Kind kind, int id) {
        return rows.computeIfAbsent(List.of(kind, id), first -> new Row());
    }

    long load(Kind kind, int id) {
        row(kind, id).loads.incrementAndGet();
        return row(kind, id).version;
    }

    void set(Kind kind, int id, long version) {
        row(kind, id).version = version;
    }
}
