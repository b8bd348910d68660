package archive;

import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Belongs to a second persistence unit. */
@Entity
@Cacheable
public class OldBook extends PanacheEntityBase {
    @Id
    public String id;

    public String price;
}
