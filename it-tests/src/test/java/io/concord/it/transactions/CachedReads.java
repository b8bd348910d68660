package io.concord.it.transactions;

import static io.concord.it.transactions.Item.PAGES;
import static io.concord.it.transactions.Item.PRICES;

import io.concord.it.transactions.Table.Access;
import io.concord.it.versions.Loops;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.transaction.annotation.Transactional;

/** The cached methods. A page is only the price from which it was built. */
class CachedReads {
    private static final Duration LOAD_MAX = Duration.ofMillis(3);

    private final Table table;
    private final Recorder recorder;

    CachedReads(Table table, Recorder recorder) {
        this.table = table;
        this.recorder = recorder;
    }

    @Cacheable(cacheNames = PRICES, key = "#id")
    public long price(int id, Access access) {
        return load(id, PRICES, () -> table.read(id, access));
    }

    @Cacheable(cacheNames = PRICES, key = "#id", sync = true)
    public long priceOnce(int id, Access access) {
        return load(id, PRICES, () -> table.read(id, access));
    }

    @Transactional(readOnly = true)
    @Cacheable(cacheNames = PRICES, key = "#id")
    public long priceInTransaction(int id, Access access) {
        return load(id, PRICES, () -> table.read(id, access));
    }

    @Cacheable(cacheNames = PRICES, key = "#id", condition = "!#refresh")
    @CachePut(cacheNames = PRICES, key = "#id", condition = "#refresh")
    public long priceOrRefresh(int id, Access access, boolean refresh) {
        return refresh ? table.read(id, access) : load(id, PRICES, () -> table.read(id, access));
    }

    @Cacheable(cacheNames = PAGES, key = "#id")
    public long page(int id, LongSupplier cachedPrice) {
        return load(id, PAGES, cachedPrice);
    }

    @Cacheable(cacheNames = PAGES, key = "#id", sync = true)
    public long pageOnce(int id, LongSupplier cachedPrice) {
        return load(id, PAGES, cachedPrice);
    }

    private long load(int id, String cache, LongSupplier source) {
        recorder.loads(id, cache);
        long price = source.getAsLong();
        Loops.pause(LOAD_MAX);
        return price;
    }
}
