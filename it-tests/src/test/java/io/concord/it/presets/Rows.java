package io.concord.it.presets;

import io.concord.it.presets.Shop.Kind;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The database of all instances. Hibernate's rows are in H2, and the others in memory. */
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

    Rows(String name) throws SQLException {
        url = "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute(
                    "create table Price (id int primary key, amount bigint) as select x, 0 from system_range(0, "
                            + COUNT + ")");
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
