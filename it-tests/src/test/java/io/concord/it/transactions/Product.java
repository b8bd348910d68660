package io.concord.it.transactions;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The entity of an {@link Item}. */
@Entity
@Table(name = "product")
class Product {
    @Id
    int id;

    long price;

    long price() {
        return price;
    }

    void setPrice(long price) {
        this.price = price;
    }
}
