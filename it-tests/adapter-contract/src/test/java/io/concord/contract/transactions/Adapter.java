package io.concord.contract.transactions;

import java.util.function.BiFunction;
import javax.cache.CacheManager;

/** The adapters that follow transactions. */
enum Adapter {
    SPRING((database, caches) -> new SpringShop(SpringShop.Access.JDBC, database, caches)),
    QUARKUS(QuarkusShop::new),
    CDI((database, caches) -> new CdiShop(database, caches).withEvents()),
    /** The server reports no start of a transaction. */
    CDI_WITHOUT_EVENTS(CdiShop::new);

    final BiFunction<Database, CacheManager, Shop> shop;

    Adapter(BiFunction<Database, CacheManager, Shop> shop) {
        this.shop = shop;
    }
}
