package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import io.concord.jdbc.OtherInstance.Command;
import java.io.IOException;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Two JVMs change a generated schema, die, and lose the cluster. After each step, both must answer like the database. */
@Tag("long")
@Tag("random")
class RandomChangesTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int STEPS = Integer.getInteger("database.steps", 200);

    private final List<OtherInstance> jvms = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    private List<String> queries = List.of();
    private int hits;

    @AfterEach
    void stop() {
        jvms.forEach(OtherInstance::close);
    }

    @ParameterizedTest(name = "{0}, triggers: {1}")
    @CsvSource({"POSTGRESQL, false", "POSTGRESQL, true", "MARIADB, false", "MARIADB, true"})
    void no_value_is_old_outside_of_the_promise(Dialect dialect, boolean hasTriggers) throws Exception {
        var random = new Random(SEED * 31 + (dialect.name() + hasTriggers).hashCode());
        var schema = new RandomSchema(random, dialect);
        try (var database = new Server(dialect);
                var store = EmbeddedConcord.start()) {
            database.run(schema.creation());
            queries = Stream.generate(schema::query).distinct().limit(16).toList();
            var settings = new ArrayList<>(Instance.settings(store, database.url(), RandomSchema.followed()));
            settings.add("concord.client.timeout-millis=3000");
            if (hasTriggers) {
                settings.addAll(List.of(
                        "concord.database.initialize-schema=always",
                        "concord.database.max-lag=" + OutsideChangesTest.MAX_LAG));
            }
            jvms.addAll(List.of(new OtherInstance(settings), new OtherInstance(settings)));
            compare(database);

            for (int step = 1; step <= STEPS; step++) {
                int writer = random.nextInt(2);
                var writes = Stream.generate(schema::write)
                        .limit(1 + random.nextInt(2))
                        .toList();
                if (step % 70 == 0) {
                    history.add("dies after " + writes);
                    assertThat(jvms.get(writer).send(Command.COMMIT_AND_DIE, writes))
                            .isEmpty();
                    jvms.remove(writer).close();
                    compare(database);
                    jvms.add(new OtherInstance(settings));
                } else if (step % 90 == 0) {
                    var outage = store.makeUnavailable();
                    write(
                            writer,
                            Command.COMMIT,
                            Stream.concat(writes.stream(), Stream.of("update t1 set amount = amount + 1"))
                                    .toList());
                    compare(database);
                    outage.close();
                } else if (step % 25 == 0) {
                    write(writer, Command.EACH, List.of(schema.redefinition()));
                } else if (hasTriggers && step % 8 == 0) {
                    var outside = step % 48 == 0 ? List.of(schema.redefinition()) : writes;
                    history.add("outside " + outside);
                    database.run(outside);
                    OutsideChangesTest.afterMaxLag(() -> compare(database));
                } else {
                    write(
                            writer,
                            List.of(Command.EACH, Command.COMMIT, Command.COMMIT, Command.ROLL_BACK)
                                    .get(random.nextInt(4)),
                            writes);
                }
                compare(database);
            }
        }
        System.out.printf("%s, triggers %s: %d hits in %d steps were right%n", dialect, hasTriggers, hits, STEPS);
        assertThat(hits).isGreaterThan(STEPS * queries.size() / 2);
    }

    private void write(int writer, Command command, List<String> statements) throws IOException {
        history.add(command + " " + statements);
        assertThat(jvms.get(writer).send(command, statements)).containsExactly("done");
    }

    /** Asks the instances first, so that a late eviction gets no time. */
    private void compare(Server database) throws Exception {
        var answers = new ArrayList<List<String>>();
        for (var jvm : jvms) {
            answers.add(jvm.send(Command.ASK, queries));
        }
        try (var connection = DriverManager.getConnection(database.url())) {
            var uncached = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            var truths = queries.stream()
                    .map(query -> uncached.queryForList(query, String.class))
                    .toList();
            for (var answer : answers) {
                assertThat(answer).hasSize(2 * queries.size());
                for (int i = 0; i < answer.size(); i++) {
                    assertThat(answer.get(i))
                            .as(
                                    "-Drandom.seed=%d: %s after %s",
                                    SEED,
                                    queries.get(i / 2),
                                    history.subList(Math.max(0, history.size() - 3), history.size()))
                            .isIn("hit " + truths.get(i / 2), "load " + truths.get(i / 2));
                    hits += answer.get(i).startsWith("hit") ? 1 : 0;
                }
            }
        }
    }
}
