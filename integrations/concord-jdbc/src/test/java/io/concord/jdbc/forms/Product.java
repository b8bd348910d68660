package io.concord.jdbc.forms;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entity with a generated id, a version and a lazy collection. It serves as a key and as a value. */
@Entity
public class Product implements Serializable {
    private static final long serialVersionUID = 1;

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    public int id;

    @Version
    public int version;

    int price;

    @ManyToOne
    @Nullable Product parent;

    // Justification: JPA demands an interface here, and Hibernate's lists are serializable.
    @SuppressWarnings("serial")
    @OneToMany(mappedBy = "parent", cascade = CascadeType.PERSIST)
    List<Product> variants = new ArrayList<>();

    Product() {}

    public Product(int id, int version, int price) {
        this.id = id;
        this.version = version;
        this.price = price;
    }

    Product newVariant(int variantPrice) {
        var variant = new Product(0, 0, variantPrice);
        variant.parent = this;
        return variant;
    }

    Product copy() {
        return new Product(id, version, price);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Product product && id == product.id;
    }

    @Override
    public int hashCode() {
        return id;
    }

    @Override
    public String toString() {
        return "product %d version %d price %d".formatted(id, version, price);
    }
}
