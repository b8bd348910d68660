package shop;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

@Entity
public class Item {
    /** The database refuses a longer name when Hibernate flushes it. */
    static final int NAME_LENGTH_MAX = 20;

    @Id
    public int id;

    @Column(length = NAME_LENGTH_MAX)
    public String name;

    @Version
    public int version;

    public Item() {}

    public Item(int id, String name, int version) {
        this.id = id;
        this.name = name;
        this.version = version;
    }
}
