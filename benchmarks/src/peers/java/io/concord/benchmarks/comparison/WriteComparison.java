package io.concord.benchmarks.comparison;

import com.zaxxer.hikari.HikariDataSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Compares updates of a PostgreSQL table without a cache, with Concord's local values and with Redis. */
public final class WriteComparison {
    private static final List<String> COLUMNS = List.of("no cache", "Concord, `local`", "Redis");
    private static final int CALLERS_MAX = 16;

    /** @param tills in the order of the columns */
    private record Workload(String title, int callers, List<Till> tills) {}

    private WriteComparison() {}

    public static void main(String[] arguments) {
        System.setProperty("org.jboss.logging.provider", "jdk");
        Logger.getLogger("").setLevel(Level.WARNING);
        Machine.run(machine -> run(new Turns(20, 15, 200), new Servers(machine), new Postgres(machine)));
    }

    private static void run(Turns turns, Servers servers, Postgres database) throws Exception {
        var tills = tills(servers, database);
        var workloads = new ArrayList<Workload>();
        tills.forEach((title, row) -> workloads.add(new Workload(title + ", 1 caller", 1, row)));
        tills.forEach((title, row) -> workloads.add(new Workload(title + ", 16 callers", CALLERS_MAX, row)));
        var table = new Table("updates a second", COLUMNS);
        turns.measure(workloads, WriteComparison::trials, table);
        table.print();
    }

    private static Map<String, List<Till>> tills(Servers servers, Postgres database) throws Exception {
        var redis = servers.redis();
        var concord = servers.concord();
        var pools = List.of(pool(database), pool(database));
        for (var schema : List.of("plain", "concord", "redis", "jpa_plain", "jpa_entities", "jpa_queries")) {
            Till.createTable(database, schema);
        }
        var spring = List.of(
                new SpringTills(pools, "plain", () -> null),
                new SpringTills(pools, "concord", () -> CacheManagers.concordLocal(concord)),
                new SpringTills(pools, "redis", () -> CacheManagers.redis(redis)));
        var tills = new LinkedHashMap<String, List<Till>>();
        for (boolean isNested : List.of(false, true)) {
            for (boolean evictsThree : List.of(false, true)) {
                tills.put(
                        (evictsThree ? "3 evictions" : "1 eviction") + (isNested ? " in an outer transaction" : ""),
                        spring.stream()
                                .map(each -> each.till(evictsThree, isNested))
                                .toList());
            }
        }
        var uncached = new JpaTill(pools, "jpa_plain", SecondLevelCaches::none, false);
        for (boolean cachesQueries : List.of(false, true)) {
            var schema = cachesQueries ? "jpa_queries" : "jpa_entities";
            var cached = new JpaTill(pools, schema, () -> SecondLevelCaches.concord(concord, "local"), cachesQueries);
            tills.put(cachesQueries ? "Hibernate with its query cache" : "Hibernate", List.of(uncached, cached));
        }
        return tills;
    }

    static DataSource pool(Postgres database) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(database.url());
        pool.setMaximumPoolSize(CALLERS_MAX / 2);
        return pool;
    }

    private static List<Trial> trials(Workload workload) {
        var trials = new ArrayList<Trial>();
        for (int column = 0; column < workload.tills().size(); column++) {
            trials.add(new SaleTrial(workload, column, column == 0 ? null : trials.get(0)));
        }
        return trials;
    }

    private static final class SaleTrial extends Trial {
        private final Workload workload;
        private final int column;
        private final Till till;
        private final @Nullable Trial uncached;
        private int stale;

        SaleTrial(Workload workload, int column, @Nullable Trial uncached) {
            super(workload.callers());
            this.workload = workload;
            this.column = column;
            this.till = workload.tills().get(column);
            this.uncached = uncached;
        }

        /** Each caller has rows of its own. */
        @Override
        void call(int caller) {
            long book = ThreadLocalRandom.current().nextLong(Till.BOOKS / CALLERS_MAX) * CALLERS_MAX + caller;
            till.sell(caller % 2, book);
        }

        @Override
        void turn(Turns turns) throws InterruptedException, ExecutionException {
            long book = ThreadLocalRandom.current().nextLong(Till.BOOKS);
            stale += till.isStaleAfterSale(book) ? 1 : 0;
            super.turn(turns);
        }

        @Override
        void report(Table table) {
            var share = uncached == null ? "" : " (" + Table.number(shareOf(uncached)) + ")";
            var note = stale == 0 ? "" : ", **" + stale + " stale**";
            table.put(workload.title(), COLUMNS.get(column), rate() + share + note);
        }
    }
}
