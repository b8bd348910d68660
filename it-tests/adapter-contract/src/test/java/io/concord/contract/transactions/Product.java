package io.concord.contract.transactions;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.Transient;
import java.util.Objects;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/** A row. Each write raises its price, so a lower price is an older one. */
@Entity(name = "product")
@Cacheable
@Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
class Product {
    @Id
    int id;

    int price;

    @Transient
    @Nullable Runnable afterUpdate;

    public int getId() {
        return id;
    }

    @PostUpdate
    void updated() {
        var step = afterUpdate;
        afterUpdate = null;
        if (step != null) {
            step.run();
        }
    }

    static int priceIn(JdbcTemplate database, int id) {
        return Objects.requireNonNull(
                database.queryForObject("select price from product where id = ?", Integer.class, id));
    }

    static void write(JdbcTemplate database, int id, int price) {
        database.update("update product set price = ? where id = ?", price, id);
    }
}
