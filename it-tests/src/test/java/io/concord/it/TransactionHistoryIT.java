package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.it.transactions.Item;
import io.concord.it.transactions.LoadCount;
import io.concord.it.transactions.Report;
import io.concord.it.transactions.ShopApplication;
import io.concord.it.transactions.ShopApplication.CacheAdvice;
import io.concord.it.transactions.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Two Spring applications run random transactions on one database. The rounds between two pauses are short, because the next change
 * of a row would hide an old value.
 *
 * <p>With {@code -Dclient=released}, the applications use the client of {@link ServerRelease#LAST}. With {@code -Dclient=none}, they
 * have no cache, which shows that they are correct.
 */
@Tag("long")
@Tag("random")
@ParameterizedClass(name = "{0}, cache advice {1}")
@CsvSource({"POSTGRESQL, OUTSIDE", "POSTGRESQL, INSIDE", "MARIADB, OUTSIDE", "MARIADB, INSIDE"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionHistoryIT {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int ROUNDS = Integer.getInteger("transaction.rounds", 30);
    private static final String CLIENT = System.getProperty("client", "current");
    private static final boolean HAS_CACHE = !CLIENT.equals("none");
    private static final int JVMS = 2;

    enum Vendor {
        POSTGRESQL,
        MARIADB
    }

    @Parameter(0)
    Vendor vendor = Vendor.POSTGRESQL;

    @Parameter(1)
    CacheAdvice advice = CacheAdvice.OUTSIDE;

    private final List<OtherJvm> jvms = new ArrayList<>();

    // Justification: NullAway does not know JUnit's initializers for parameterized classes.
    @SuppressWarnings("NullAway.Init")
    private DatabaseServer database;

    @SuppressWarnings("NullAway.Init")
    private EmbeddedHost store;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start() throws Exception {
        database = vendor == Vendor.POSTGRESQL ? new Postgres() : new MariaDb();
        store = EmbeddedHost.start();
        database.execute(Item.schema());
        var command = OtherJvm.command(
                CLIENT.equals("released") ? ServerRelease.lastClientClassPath() : OtherJvm.CLASS_PATH,
                ShopApplication.class,
                database.url(),
                (HAS_CACHE ? advice : CacheAdvice.NONE).name());
        var environment = Map.of(
                "CONCORD_ENDPOINTS", store.endpoint().toString(), "CONCORD_TOKEN", store.token(TokenGroup.WRITER));
        for (int number = 0; number < JVMS; number++) {
            jvms.add(OtherJvm.start(command, environment));
        }
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() throws IOException {
        jvms.forEach(OtherJvm::close);
        jvms.clear();
        try {
            database.close();
        } finally {
            store.close();
        }
    }

    @BeforeEach
    void clearCaches() throws Exception {
        inEachJvm(number -> ShopApplication.CLEAR);
    }

    @ParameterizedTest
    @EnumSource
    void every_cached_method_agrees_with_the_database_in_each_pause(Workload workload) throws Exception {
        var random = new Random(SEED + workload.name().hashCode());
        var requests = Report.EMPTY;
        var oldValues = new ArrayList<String>();

        for (int round = 0; round < ROUNDS; round++) {
            long seed = random.nextLong();
            requests = requests.plus(inEachJvm(number -> ShopApplication.round(workload, seed, number)));
            var errors = check();
            if (!errors.isEmpty()) {
                oldValues.add("after round %d, %s; %d calls are wrong".formatted(round, errors.get(0), errors.size()));
                clearCaches();
            }
        }

        var summary = "%s, %s, %s, -Drandom.seed=%d: old values in %d of %d pauses, %d own changes not seen, %s"
                .formatted(
                        vendor,
                        advice,
                        workload,
                        SEED,
                        oldValues.size(),
                        ROUNDS,
                        requests.errors().size(),
                        requests.counts());
        System.out.println(summary);
        assertThat(oldValues).as(summary).isEmpty();
        assertThat(requests.errors()).as(summary).isEmpty();
        assertThat(requests.count(Report.COMMITS)).as(summary).isPositive();
        assertThat(requests.count(Report.ROLLBACKS) > 0 || !workload.hasRollbacks())
                .as(summary)
                .isTrue();
        for (var values : List.of(Item.LOCAL_VALUES, Item.SHARED_VALUES)) {
            assertThat(requests.count(Report.hits(values)) > 0)
                    .as("%s hits; %s", values, summary)
                    .isEqualTo(HAS_CACHE);
        }
    }

    @Test
    void the_check_finds_a_change_without_an_eviction_in_every_cached_method() throws Exception {
        // A load that races with the start of its client or with a clear is not stored.
        for (int pass = 0; pass < 3; pass++) {
            assertThat(check()).isEmpty();
        }

        database.execute("update product set price = price + 1");
        var report = inEachJvm(number -> ShopApplication.CHECK);

        assertThat(report.count(Report.CHECKS)).isPositive();
        assertThat(report.errors()).hasSize(HAS_CACHE ? report.count(Report.CHECKS) : 0);
    }

    @Test
    void three_instances_load_at_most_a_tenth_more_than_ideal_caches() throws IOException {
        var report = Report.parse(jvms.get(0).execute(ShopApplication.COUNT_LOADS + " " + advice + " " + SEED));

        int ideal = report.count(LoadCount.IDEAL_LOADS);
        var summary = "%s, %s, -Drandom.seed=%d: %s".formatted(vendor, advice, SEED, report.counts());
        System.out.println(summary);
        assertThat(report.errors()).as(summary).isEmpty();
        assertThat(report.count(Report.LOADS)).as(summary).isPositive().isLessThanOrEqualTo(ideal + ideal / 10);
    }

    private List<String> check() throws Exception {
        return inEachJvm(number -> ShopApplication.CHECK).errors();
    }

    /** Runs a command in all JVMs at the same time, and adds their reports. */
    private Report inEachJvm(IntFunction<String> commands) throws Exception {
        var answers = new ArrayList<FutureTask<String>>();
        for (int number = 0; number < JVMS; number++) {
            var jvm = jvms.get(number);
            var command = commands.apply(number);
            answers.add(begin(() -> jvm.execute(command)));
        }
        var sum = Report.EMPTY;
        for (var answer : answers) {
            sum = sum.plus(Report.parse(answer.get(Clusters.START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)));
        }
        return sum;
    }

    private static FutureTask<String> begin(Callable<String> command) {
        var answer = new FutureTask<>(command);
        new Thread(answer, "command").start();
        return answer;
    }
}
