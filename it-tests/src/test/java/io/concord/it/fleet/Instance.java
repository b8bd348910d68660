package io.concord.it.fleet;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.it.fleet.Products.Run;
import io.concord.it.versions.CommitsApplication;
import io.concord.it.versions.VersionCall;
import io.concord.it.versions.VersionCall.Kind;
import io.concord.jcache.api.Values;
import io.concord.spring.CacheSettings;
import io.concord.spring.ConcordCacheManager;
import java.time.Duration;
import java.util.Properties;
import java.util.function.Consumer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

/** A Spring context with the recommended settings, and its own connection pool. Its calls note their costs and versions. */
final class Instance implements AutoCloseable {
    /** The transaction of a write. */
    enum Commit {
        AUTOMATIC,
        BY_METHOD,
        BY_CALLER
    }

    @EnableCaching(order = 1)
    @EnableTransactionManagement(order = 2)
    static class Advice {}

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final OnUnavailable setting;
    private final Costs costs;
    private final Consumer<VersionCall> calls;
    private final JdbcTemplate database;
    private final Products products;
    private final TransactionTemplate transactions;
    private volatile long excusedUntilNanos = System.nanoTime();

    Instance(HikariDataSource pool, OnUnavailable setting, Costs costs, Consumer<VersionCall> calls) {
        this.setting = setting;
        this.costs = costs;
        this.calls = calls;
        database = new JdbcTemplate(pool);
        context.registerBean(HikariDataSource.class, () -> pool);
        context.registerBean(ConcordCacheManager.class, () -> recommendedCaches(setting));
        context.registerBean(PlatformTransactionManager.class, () -> new JdbcTransactionManager(pool));
        context.registerBean(
                TransactionTemplate.class,
                () -> new TransactionTemplate(context.getBean(PlatformTransactionManager.class)));
        context.registerBean(Products.class, () -> new Products(database));
        context.register(Advice.class);
        context.refresh();
        products = context.getBean(Products.class);
        transactions = context.getBean(TransactionTemplate.class);
    }

    private static ConcordCacheManager recommendedCaches(OnUnavailable setting) {
        var properties = new Properties();
        properties.setProperty("concord.client.contents", "private");
        return ConcordCacheManager.builder(null, properties)
                .cacheDefaults(CacheSettings.DEFAULTS
                        .withValues(Values.LOCAL)
                        .withTimeToLive(Duration.ofHours(1))
                        .withMaxEntries(10_000)
                        .withOnUnavailable(setting.fallback()))
                .enableStatistics()
                .build();
    }

    /** Returns whether the read was a hit. */
    boolean read(int key) {
        var load = new Run();
        long began = System.nanoTime();
        long version = products.read(key, load);
        costs.noteTimeSince(Cost.READ_MILLIS, began + load.nanos);
        calls.accept(VersionCall.since(began, Kind.READ, key, version));
        return !load.happened;
    }

    /** A committed transaction counts even if its call throws. A change without a transaction counts only if it returns. */
    void write(int key, Commit commit) {
        var run = new Run();
        long began = System.nanoTime();
        boolean hasReturned = tryWrite(key, commit, run);
        long due = Math.max(System.nanoTime(), excusedUntilNanos);
        costs.noteTimeSince(Cost.CHANGE_MILLIS, run.happened ? run.endedNanos : began);
        if (hasReturned || (commit != Commit.AUTOMATIC && hasCommitted(run))) {
            calls.accept(new VersionCall(Kind.WRITTEN, key, run.version, began, due));
        }
    }

    private boolean tryWrite(int key, Commit commit, Run run) {
        try {
            switch (commit) {
                case AUTOMATIC -> products.update(key, run);
                case BY_METHOD -> products.commit(key, run);
                case BY_CALLER -> transactions.executeWithoutResult(status -> products.commit(key, run));
            }
            return true;
        } catch (RuntimeException e) {
            if (!setting.explains(e)) {
                throw e;
            }
            costs.note(Cost.REFUSAL, 1);
            return false;
        }
    }

    private boolean hasCommitted(Run run) {
        return run.happened
                && "committed".equals(database.queryForObject("select txid_status(?)", String.class, run.transaction));
    }

    /** Writes twice, because the second write meets an outage that the first one has begun. */
    void writeOwnKey(Commit commit) {
        int key = Keys.ofVictim(setting, commit);
        write(key, commit);
        write(key, commit);
    }

    /** Allows other instances to miss this instance's writes until this time has passed. */
    void excuseWrites(Duration time) {
        excusedUntilNanos = System.nanoTime() + time.toNanos();
    }

    /** Ends the JVM between a commit and its eviction. */
    void dieInCommit() {
        long began = System.nanoTime();
        products.commitAnd(Keys.OF_DYING_WRITER, version -> {
            long noticed = System.nanoTime() + CommitsApplication.DEATH_MAX.toNanos();
            calls.accept(new VersionCall(Kind.WRITTEN, Keys.OF_DYING_WRITER, version, began, noticed));
            Runtime.getRuntime().halt(1);
        });
    }

    void readPage() {
        time(Cost.READ_MILLIS, products::emptyPage);
    }

    void publishPage() {
        var run = new Run();
        products.publish(Keys.FIRST_OF_BURSTS, run);
        costs.noteTimeSince(Cost.CHANGE_MILLIS, run.endedNanos);
    }

    void clearPages() {
        time(Cost.CHANGE_MILLIS, products::clearPages);
    }

    void queryWithoutCache() {
        time(Cost.QUERY_MILLIS, () -> database.execute("select 1"));
    }

    private void time(Cost cost, Runnable call) {
        long began = System.nanoTime();
        call.run();
        costs.noteTimeSince(cost, began);
    }

    @Override
    public void close() {
        context.close();
    }
}
