package io.concord.it.entities;

import java.util.function.Supplier;

/** The tables, and the names of their entities. */
public enum Table {
    READ_WRITE(Row.ReadWrite::new),
    NONSTRICT(Row.Nonstrict::new),
    TRANSACTIONAL(Row.Transactional::new),
    READ_ONLY(Row.ReadOnly::new),
    /** Has the strategy {@code READ_WRITE}, and an enum in its id and in its natural id. */
    ENUM_ID(Row.EnumId::new);

    private final Supplier<Row> rows;

    Table(Supplier<Row> rows) {
        this.rows = rows;
    }

    Row newRow() {
        return rows.get();
    }

    Class<? extends Row> type() {
        return newRow().getClass();
    }

    Object id(long number) {
        return newRow().assignId(number);
    }

    String schema() {
        return """
                create table %1$s (id bigint primary key, code bigint, amount bigint default 0,
                    changes int default 0, weekday smallint default 0, payday smallint default 0);
                create table %1$s_items (%1$s_id bigint, %1$s_weekday smallint default 0, items bigint default 0);
                """.formatted(this);
    }
}
