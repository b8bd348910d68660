package io.concord.jdbc.forms;

import jakarta.persistence.EntityManager;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** Reads and writes the table without a cache, in the transaction and with the entity manager of the thread. */
record Products(EntityManager entities, JdbcTemplate jdbc) {
    enum Read {
        FIND,
        QUERY,
        JDBC
    }

    enum Write {
        /** Changes the entity, and leaves the flush to the commit. */
        ENTITY,
        FLUSH,
        BULK_JPQL,
        NATIVE_UPDATE,
        /** A native query that writes, like PostgreSQL's {@code update … returning}. */
        NATIVE_QUERY,
        JDBC;

        Read visibleTo() {
            return this == ENTITY || this == FLUSH ? Read.FIND : Read.QUERY;
        }
    }

    void reset() {
        jdbc.execute("drop table if exists product");
        jdbc.execute("create table product (id serial primary key, version int, price int, parent_id int)");
        Request.IDS.forEach(id -> jdbc.update("insert into product (version, price) values (0, ?)", id));
    }

    List<String> rows() {
        return jdbc.queryForList("select * from product order by id").stream()
                .map(Object::toString)
                .toList();
    }

    Product find(int id) {
        return entities.find(Product.class, id);
    }

    /** Returns a copy. With any local cache, other threads would see the uncommitted changes of a managed entity. */
    Product read(Read read, int id) {
        return switch (read) {
            case FIND -> find(id).copy();
            case QUERY ->
                entities.createQuery(
                                "select new Product(id, version, price) from Product where id = :id", Product.class)
                        .setParameter("id", id)
                        .getSingleResult();
            case JDBC ->
                jdbc.queryForObject(
                        "select version, price from product where id = ?",
                        (row, number) -> new Product(id, row.getInt(1), row.getInt(2)),
                        id);
        };
    }

    void write(Write write, int id, int price) {
        var update = "update Product set price = %d where id = %d".formatted(price, id);
        switch (write) {
            case ENTITY -> find(id).price = price;
            case FLUSH -> {
                find(id).price = price;
                entities.flush();
            }
            case BULK_JPQL -> entities.createQuery(update).executeUpdate();
            case NATIVE_UPDATE -> entities.createNativeQuery(update).executeUpdate();
            case NATIVE_QUERY ->
                entities.createNativeQuery("select id from final table (" + update + ")")
                        .getResultList();
            case JDBC -> jdbc.update(update);
        }
    }

    /** Returns a variant that has no id until the next flush. */
    Product addVariant(int id, int price) {
        var parent = find(id);
        var variant = parent.newVariant(price);
        parent.variants.add(variant);
        return variant;
    }

    /** Inserts a variant, and a row with the total of all variants. The total lacks that variant if the collection is already loaded. */
    Product sum(int id, int price) {
        var parent = find(id);
        entities.persist(parent.newVariant(price));
        var total = new Product(
                0,
                0,
                parent.variants.stream().mapToInt(variant -> variant.price).sum());
        entities.persist(total);
        return total;
    }
}
