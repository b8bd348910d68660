package io.concord.it.entities;

import java.util.function.UnaryOperator;

/** Counts the SQL statements of one session. A read without a statement is a hit. */
final class Statements implements UnaryOperator<String> {
    private int count;

    @Override
    public String apply(String sql) {
        count++;
        return sql;
    }

    int count() {
        return count;
    }
}
