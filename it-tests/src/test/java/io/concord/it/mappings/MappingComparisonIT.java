package io.concord.it.mappings;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import io.concord.it.BesideSharedCluster;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.SessionFactory;
import org.hibernate.Version;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** An application gets the same answers and leaves the same rows with the cache as without it, whatever its mapping is. */
@BesideSharedCluster
@Tag("random")
@SuppressWarnings("NullAway.Init")
@Tag("wide")
class MappingComparisonIT {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int TRANSACTIONS = 25;
    private static final List<Model> MODELS = IntStream.range(0, Integer.getInteger("hibernate.models", 5))
            .mapToObj(number -> Model.generate(SEED, number))
            .toList();

    /** Hibernate logs each violated constraint. */
    private static final Logger HIBERNATE = Logger.getLogger("org.hibernate");

    @AutoClose
    private static final EmbeddedConcord STORE = EmbeddedConcord.start();

    @AutoClose
    private static URLClassLoader classes;

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        assertThat(Version.getVersionString()).startsWith(System.getProperty("hibernate.expected", "7."));
        HIBERNATE.setLevel(Level.OFF);
        Model.compile(MODELS, folder);
        classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, MappingComparisonIT.class.getClassLoader());
    }

    @AfterAll
    static void logAgain() {
        HIBERNATE.setLevel(null);
    }

    @ParameterizedTest
    @FieldSource("MODELS")
    void answers_and_rows_do_not_depend_on_the_cache(Model model) throws Exception {
        try (var uncached = new Application(model, classes, STORE, null);
                var local = new Application(model, classes, STORE, "local");
                var shared = new Application(model, classes, STORE, "shared")) {
            long seed = SEED + model.source().hashCode();
            var runs = Stream.of(uncached, local, shared)
                    .map(each -> new Run(each, seed))
                    .toList();
            var history = new ArrayList<String>();

            for (int number = 1; number <= TRANSACTIONS; number++) {
                runs.forEach(Run::next);
                var expected = runs.get(0).log;
                expected.stream().filter(line -> !line.contains(" is ")).forEach(history::add);
                for (int kind = 1; kind <= 2; kind++) {
                    var situation = "%s values, -Drandom.seed=%d%n%s%n%s%nlast failure: %s"
                            .formatted(
                                    kind == 1 ? "local" : "shared",
                                    SEED,
                                    model.source(),
                                    lastOf(history),
                                    runs.get(0).lastFailure + runs.get(kind).lastFailure);
                    assertThat(runs.get(kind).log).as(situation).isEqualTo(expected);
                }
            }

            assertThat(List.of(local.rows(), shared.rows())).as(model.source()).containsOnly(uncached.rows());
            assertThat(List.of(statements(local), statements(shared)))
                    .as("statements with a cache")
                    .allMatch(count -> count < statements(uncached));
        }
    }

    private static String lastOf(List<String> history) {
        return String.join("\n", history.subList(Math.max(0, history.size() - 30), history.size()));
    }

    private static long statements(Application application) {
        return application.instances.stream()
                .distinct()
                .map(SessionFactory::getStatistics)
                .mapToLong(statistics -> statistics.getPrepareStatementCount())
                .sum();
    }
}
