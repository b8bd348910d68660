package io.concord.jdbc.redis;

import static io.concord.jdbc.redis.Step.Action.CACHE_EVICT;
import static io.concord.jdbc.redis.Step.Action.CACHE_EVICT_MANY;
import static io.concord.jdbc.redis.Step.Action.CACHE_PUT_MANY;
import static io.concord.jdbc.redis.Step.Action.CLEAR;
import static io.concord.jdbc.redis.Step.Action.COMMIT;
import static io.concord.jdbc.redis.Step.Action.EVICT;
import static io.concord.jdbc.redis.Step.Action.GET;
import static io.concord.jdbc.redis.Step.Action.GET_MANY;
import static io.concord.jdbc.redis.Step.Action.LOAD;
import static io.concord.jdbc.redis.Step.Action.OPEN_IN_VIEW;
import static io.concord.jdbc.redis.Step.Action.OTHER_INSTANCE;
import static io.concord.jdbc.redis.Step.Action.PUT;
import static io.concord.jdbc.redis.Step.Action.ROLLBACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.support.SimpleValueWrapper;

/** Two instances with {@code preset=shared} give the answers of two instances with Redis, apart from the {@link Differences}. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RedisComparisonTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int PROGRAMS = Integer.getInteger("redis.programs", 200);

    private final Map<Boolean, Rivals> byAwareness = new HashMap<>();
    private Servers servers;

    private record Answers(List<String> redis, List<String> concord) {
        boolean differ() {
            return !redis.equals(concord);
        }
    }

    private record Rivals(List<Instance> redis, List<Instance> concord, boolean isTransactionAware) {
        Answers run(List<Step> program, boolean avoidsDifferences) {
            return new Answers(
                    new Run(redis, isTransactionAware, avoidsDifferences).answers(program),
                    new Run(concord, isTransactionAware, avoidsDifferences).answers(program));
        }

        void assertAgree(List<Step> program) {
            var answers = run(program, true);
            assertThat(answers.concord())
                    .withFailMessage(() -> "-Drandom.seed=" + SEED + ": " + shortest(program, answers))
                    .isEqualTo(answers.redis());
        }

        private String shortest(List<Step> program, Answers answers) {
            for (var smaller : Step.smaller(program).toList()) {
                var again = run(smaller, true);
                if (again.differ()) {
                    return shortest(smaller, again);
                }
            }
            return program + " has " + answers;
        }

        /** Runs a scenario with the two instances of Redis, and then with those of Concord. */
        void each(BiConsumer<Instance, Instance> scenario) {
            for (var instances : List.of(redis, concord)) {
                instances.get(0).cache().invalidate();
                scenario.accept(instances.get(0), instances.get(1));
            }
        }

        void assertDiffer(String withRedis, String withConcord, Step... program) {
            var answers = run(List.of(program), false);
            assertThat(answers.redis()).as("Redis").endsWith(withRedis);
            assertThat(answers.concord()).as("Concord").endsWith(withConcord);
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        servers = new Servers(directory, EmbeddedConcord.builder());
        for (boolean isAware : List.of(false, true)) {
            byAwareness.put(
                    isAware, new Rivals(two(Provider.REDIS_JDK, isAware), two(Provider.CONCORD, isAware), isAware));
        }
    }

    private List<Instance> two(Provider provider, boolean isTransactionAware) {
        return Stream.of(Instance.OnJpa.class, Instance.OnJdbc.class)
                .map(transactions -> servers.start(provider, new Instance.Setup(isTransactionAware, transactions)))
                .toList();
    }

    @AfterAll
    void stop() {
        servers.close();
    }

    private Rivals rivals(boolean isTransactionAware) {
        return Objects.requireNonNull(byAwareness.get(isTransactionAware));
    }

    @ParameterizedTest(name = "transaction-aware: {0}")
    @ValueSource(booleans = {false, true})
    void generated_programs_have_the_same_answers(boolean isTransactionAware) {
        var random = new Random(SEED);
        var withJdk = rivals(isTransactionAware);
        var withJson = new Rivals(two(Provider.REDIS_JSON, isTransactionAware), withJdk.concord(), isTransactionAware);

        for (int number = 0; number < PROGRAMS; number++) {
            var program = Step.program(random);
            withJdk.assertAgree(program);
            withJson.assertAgree(program);
        }
    }

    @ParameterizedTest(name = "transaction-aware: {0}")
    @ValueSource(booleans = {false, true})
    void large_transactions_have_the_same_answers(boolean isTransactionAware) {
        var random = new Random(SEED);
        var rivals = rivals(isTransactionAware);

        for (var ending : List.of(COMMIT, ROLLBACK)) {
            rivals.assertAgree(Step.largeProgram(random, ending, CACHE_PUT_MANY));
            rivals.assertAgree(Step.largeProgram(random, ending, CACHE_EVICT_MANY));
        }
        rivals.assertAgree(List.of(COMMIT.step(CLEAR.step(), CACHE_PUT_MANY.step()), GET_MANY.step()));
    }

    @Test
    void a_refused_put_throws_and_keeps_the_earlier_value() {
        rivals(false).each((one, other) -> {
            var cache = one.cache(Tallies.STRICT_CACHE);
            cache.put("alice", 4);

            assertThatThrownBy(() -> cache.put("alice", null)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> cache.put("alice", Thread.currentThread())).isInstanceOf(RuntimeException.class);
            assertThatThrownBy(() -> cache.put(new Object(), 5)).isInstanceOf(RuntimeException.class);

            assertThat(other.cache(Tallies.STRICT_CACHE).get("alice", Integer.class))
                    .isEqualTo(4);
        });
    }

    @Test
    void put_if_absent_only_reads_if_its_null_is_not_allowed() {
        rivals(false).each((one, other) -> {
            one.cache(Tallies.STRICT_CACHE).put("bob", 4);
            var cache = other.cache(Tallies.STRICT_CACHE);

            assertThat(cache.putIfAbsent("bob", null)).returns(4, Cache.ValueWrapper::get);
            assertThat(cache.putIfAbsent("carol", null)).isNull();
        });
    }

    /** Spring Data Redis has had both bugs: DATAREDIS-542 and DATAREDIS-673. */
    @Test
    void a_value_of_put_if_absent_expires_and_never_turns_into_null() {
        rivals(false).each((one, other) -> {
            one.cache(Tallies.BRIEF_CACHE).putIfAbsent("alice", 4711);

            await().until(() -> {
                var found = other.cache(Tallies.BRIEF_CACHE).get("alice");
                assertThat(found).isIn(null, new SimpleValueWrapper(4711));
                return found == null;
            });
        });
    }

    @Test
    void one_of_two_racing_instances_wins_put_if_absent() {
        rivals(false).each((one, other) -> {
            var ofOther = CompletableFuture.supplyAsync(() -> winsOfHundredKeys(other));

            assertThat(winsOfHundredKeys(one) + ofOther.join()).isEqualTo(100);
        });
    }

    private static long winsOfHundredKeys(Instance instance) {
        return IntStream.range(0, 100)
                .filter(key -> instance.cache().putIfAbsent(key, "taken") == null)
                .count();
    }

    @Test
    void only_redis_finds_the_put_of_a_number_under_its_text() {
        var found = new ArrayList<Boolean>();

        rivals(false).each((one, other) -> {
            one.cache().put(7L, "tea");
            found.add(other.cache().get("7") != null);
        });

        assertThat(found).containsExactly(true, false);
    }

    @Test
    void only_redis_lets_a_slow_load_undo_an_eviction() {
        rivals(false).assertDiffer("100", "absent", LOAD.step(OTHER_INSTANCE.step(EVICT.step())), GET.step());
    }

    @Test
    void only_redis_lets_a_slow_load_replace_a_put() {
        rivals(false).assertDiffer("100", "200", LOAD.step(OTHER_INSTANCE.step(PUT.step())), GET.step());
    }

    @Test
    void only_redis_stores_a_load_whose_entity_manager_is_older_than_an_eviction() {
        var request = OPEN_IN_VIEW.step(GET.step(), OTHER_INSTANCE.step(EVICT.step()), LOAD.step());

        rivals(false).assertDiffer("100", "absent", request, GET.step());
    }

    @Test
    void only_redis_keeps_a_load_after_its_rollback() {
        rivals(false).assertDiffer("100", "absent", ROLLBACK.step(LOAD.step()), GET.step());
    }

    @Test
    void only_redis_keeps_a_load_between_an_eviction_and_its_commit() {
        for (var eviction : List.of(EVICT, CACHE_EVICT, CLEAR)) {
            var request = COMMIT.step(eviction.step(), OTHER_INSTANCE.step(LOAD.step()));

            rivals(false).assertDiffer("100", "absent", request, GET.step());
        }
    }

    @Test
    void only_redis_stores_a_change_of_the_object_that_precedes_its_delayed_load() {
        rivals(true).assertDiffer("-100", "100", GET.step(), COMMIT.step(LOAD.step()), GET.step());
    }
}
