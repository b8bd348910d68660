package io.concord.jdbc.forms;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In every {@link Form}, a program has the results, writes and rows that it has without a cache, and the loads of an {@link IdealCache}. */
@Tag("random")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("boot-3")
class FormComparisonTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int PROGRAMS = Integer.getInteger("forms.programs", 1);

    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final HikariDataSource pool = new HikariDataSource();
    private final ExecutorService otherThread = Executors.newSingleThreadExecutor(task -> new Thread(task, "reader"));
    private final Queue<String> statements = new ConcurrentLinkedQueue<>();
    private final List<Shop> uncached = new ArrayList<>();
    private final List<Shop> cached = new ArrayList<>();

    private record Outcome(
            List<String> results, List<String> needlessLoads, List<String> statements, List<String> rows) {
        List<String> writes() {
            return statements.stream().filter(sql -> !sql.startsWith("select")).toList();
        }
    }

    @BeforeAll
    void start() {
        pool.setJdbcUrl("jdbc:h2:mem:forms");
        var database = ProxyDataSourceBuilder.create(pool)
                .afterQuery((execution, queries) -> queries.forEach(query -> statements.add(query.getQuery())))
                .build();
        uncached.addAll(Collections.nCopies(Request.INSTANCES, Shop.uncached(database)));
        Stream.generate(() -> Shop.cached(database, store))
                .limit(Request.INSTANCES)
                .forEach(cached::add);
    }

    @AfterAll
    void stop() {
        otherThread.shutdownNow();
        cached.forEach(Shop::close);
        uncached.forEach(Shop::close);
        pool.close();
        store.close();
    }

    static Stream<Form> forms() {
        var only = System.getProperty("forms.only");
        return Form.all().stream()
                .filter(form -> only == null || form.toString().equals(only));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void results_loads_statements_and_rows_agree(Form form) {
        var random = new Random(SEED);
        var differences = new ArrayList<String>();

        for (int number = 0; number < PROGRAMS; number++) {
            var program = Request.program(random);
            var expected = run(program, form, uncached);
            var actual = run(program, form, cached);
            for (int step = 0; step < program.size(); step++) {
                var request = program.get(step);
                assertIsValid(request, expected.get(step));
                for (var difference : differences(expected.get(step), actual.get(step))) {
                    differences.add("program %d, %s: %s".formatted(number, request, difference));
                }
                if (!expected.get(step).rows().equals(actual.get(step).rows())) {
                    // All later requests would differ for the same reason.
                    break;
                }
            }
        }

        assertThat(differences)
                .withFailMessage(
                        "-Drandom.seed=%d -Dforms.programs=%d -Dforms.only=%s%n%s",
                        SEED, PROGRAMS, form, String.join("\n", differences))
                .isEmpty();
    }

    private List<Outcome> run(List<Request> program, Form form, List<Shop> shops) {
        var products = shops.get(0).products();
        products.reset();
        shops.get(0).clearCache();
        var setting = new Run.Setting(form, shops, new IdealCache(), otherThread);
        var outcomes = new ArrayList<Outcome>();
        for (var request : program) {
            var run = new Run(setting, request, 100 + outcomes.size());
            statements.clear();
            run.execute();
            outcomes.add(new Outcome(run.results, run.needlessLoads, List.copyOf(statements), products.rows()));
        }
        return outcomes;
    }

    /** A broken request would fail in the same way with and without a cache. */
    private static void assertIsValid(Request request, Outcome withoutCache) {
        var ending = switch (request.ending()) {
            case RETURN, INTERRUPT -> "returned";
            case CHECKED_EXCEPTION -> "threw " + IOException.class.getName();
            case ROLLBACK -> "threw " + NoSuchElementException.class.getName();
        };
        assertThat(withoutCache.results())
                .as("%s without a cache", request)
                .anyMatch(result -> result.startsWith(ending));
        assertThat(withoutCache.needlessLoads())
                .as("needless loads without a cache")
                .isNotEmpty();
        assertThat(withoutCache.statements()).as("statements without a cache").isNotEmpty();
    }

    private static List<String> differences(Outcome expected, Outcome actual) {
        return Stream.of(
                        difference("results", expected.results(), actual.results()),
                        difference("rows", expected.rows(), actual.rows()),
                        difference("writes", expected.writes(), actual.writes()),
                        // A hit saves a query, or postpones it until the request needs the entity.
                        difference(
                                "additional statements", List.of(), minus(actual.statements(), expected.statements())),
                        difference("needless loads", List.of(), actual.needlessLoads()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> difference(String subject, List<String> expected, List<String> actual) {
        return expected.equals(actual)
                ? Optional.empty()
                : Optional.of(
                        "%s %s instead of %s".formatted(subject, minus(actual, expected), minus(expected, actual)));
    }

    private static List<String> minus(List<String> lines, List<String> others) {
        var rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        return rest;
    }
}
