package io.concord.it.fleet;

import io.concord.it.versions.CommitsApplication;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.transaction.annotation.Transactional;

/** The cached methods of an instance. Each update gives its row a higher version. */
class Products {
    private static final String VERSIONS = "versions";
    private static final String PAGES = "pages";
    private static final int PAGE_BYTES = 512 * 1024;

    /** Tells a caller whether and when the method behind the cache ran. */
    static final class Run {
        boolean happened;
        long endedNanos;
        long nanos;
        long version;
        /** The id that PostgreSQL gave the transaction of an update; 0 without an update. */
        long transaction;
    }

    private final JdbcTemplate database;

    Products(JdbcTemplate database) {
        this.database = database;
    }

    @Cacheable(cacheNames = VERSIONS, key = "#p0")
    public long read(int key, Run run) {
        return query("select version, 0 from versions where id = ?", key, run);
    }

    @CacheEvict(cacheNames = VERSIONS, key = "#p0")
    public long update(int key, Run run) {
        return query(
                "update versions set version = version + 1 where id = ? returning version, txid_current()", key, run);
    }

    @Transactional
    @CacheEvict(cacheNames = VERSIONS, key = "#p0")
    public long commit(int key, Run run) {
        return update(key, run);
    }

    @Transactional
    @CacheEvict(cacheNames = VERSIONS, key = "#p0")
    public void commitAnd(int key, LongConsumer afterCommit) {
        CommitsApplication.passAfterCommit(update(key, new Run()), afterCommit);
    }

    @Cacheable(PAGES)
    public byte[] emptyPage() {
        return new byte[0];
    }

    @Transactional
    @CachePut(cacheNames = PAGES, key = "#p0")
    @CacheEvict(cacheNames = VERSIONS, key = "#p0")
    public byte[] publish(int key, Run run) {
        return ByteBuffer.allocate(PAGE_BYTES).putLong(read(key, run)).array();
    }

    @CacheEvict(cacheNames = PAGES, allEntries = true)
    public void clearPages() {}

    private long query(String sql, int key, Run run) {
        run.happened = true;
        long began = System.nanoTime();
        RowCallbackHandler noteRow = row -> {
            run.version = row.getLong(1);
            run.transaction = row.getLong(2);
        };
        database.query(sql, noteRow, key);
        run.endedNanos = System.nanoTime();
        run.nanos = run.endedNanos - began;
        return run.version;
    }
}
