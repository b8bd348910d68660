package io.concord.benchmarks.comparison;

import java.sql.SQLException;

/** Two instances of an application that count the sales of books in one table. */
interface Till {
    int BOOKS = 1_024;

    /** Adds one sale in a transaction. */
    void sell(int instance, long book);

    /** Returns the number of sales, from the cache if there is one. */
    int sold(int instance, long book);

    /** Sells in the first instance, and checks the second one. That keeps both instances subscribed, too. */
    default boolean isStaleAfterSale(long book) {
        int before = Math.max(sold(0, book), sold(1, book));
        sell(0, book);
        return sold(1, book) <= before;
    }

    static void createTable(Postgres database, String schema) throws SQLException {
        database.execute("""
                create schema %1$s;
                create table %1$s.sale (id bigint primary key, version int, sold int) with (fillfactor = 50);
                insert into %1$s.sale select id, 0, 0 from generate_series(0, %2$s) as id;
                analyze %1$s.sale
                """.formatted(schema, BOOKS - 1));
    }
}
