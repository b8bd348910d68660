package io.concord.it.transactions;

import jakarta.persistence.EntityManager;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;

/** Reads and writes prices without a cache, in the transaction and with the entity manager of the thread. */
final class Table {
    /** The way to the database. An open entity manager does not see a write by JDBC, so a request keeps to one way of writing. */
    enum Access {
        JDBC,
        JPA
    }

    private final JdbcTemplate jdbc;
    private final EntityManager entities;

    Table(JdbcTemplate jdbc, EntityManager entities) {
        this.jdbc = jdbc;
        this.entities = entities;
    }

    long read(int id, Access access) {
        return access == Access.JPA
                ? entities.find(Product.class, id).price()
                : Objects.requireNonNull(jdbc.queryForObject("select price from product where id = ?", Long.class, id));
    }

    void write(int id, long price, Access access) {
        if (access == Access.JPA) {
            entities.find(Product.class, id).setPrice(price);
            entities.flush();
        } else {
            jdbc.update("update product set price = ? where id = ?", price, id);
        }
    }
}
