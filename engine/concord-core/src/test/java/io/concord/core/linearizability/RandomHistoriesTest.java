package io.concord.core.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Seeds;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks histories generated from seeds: correct ones are accepted, faulty ones are refused, and a judge that tries every order
 * agrees.
 */
@Tag("random")
class RandomHistoriesTest {
    private static final SimulatedStore.Plan PLAN = new SimulatedStore.Plan(8, 3, 150, 0.1, 0, false);

    @Test
    void histories_of_a_correct_store_are_accepted() {
        for (var i = 0; i < Seeds.COUNT; i++) {
            var seed = Seeds.FIRST + i;
            var values = i % 3 == 0 ? 4 : 0;
            var plan = new SimulatedStore.Plan(2 + i % 15, 1 + i % 4, 200, 0.1, values, i % 2 == 0);
            var store = SimulatedStore.run(seed, plan);

            assertThat(LinearizabilityChecker.check(store.operations()))
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(LinearizabilityChecker.check(store.operations(), store.witness()))
                    .as("seed %d with the log as witness", seed)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void each_mutation_is_found_in_more_than_nine_of_ten_histories(Mutation mutation) {
        var wrong = Seeds.all()
                .mapToObj(seed -> mutation.of(SimulatedStore.run(seed, PLAN).operations(), new Random(seed)))
                .flatMap(history -> history.stream())
                .toList();
        var found = wrong.stream()
                .filter(history -> !LinearizabilityChecker.check(history).isEmpty())
                .count();

        System.out.printf("%s: found in %d of %d%n", mutation, found, wrong.size());
        assertThat(wrong).hasSizeGreaterThan(Seeds.COUNT / 2);
        assertThat(found).isGreaterThan(wrong.size() * 9L / 10);
    }

    @Test
    void the_search_agrees_with_a_judge_that_tries_every_order() {
        var accepted = 0;
        var refused = 0;
        var histories = 10 * Seeds.COUNT;
        for (var seed = Seeds.FIRST; seed < Seeds.FIRST + histories; seed++) {
            var random = new Random(seed);
            var history = brief(seed, random);
            var expected = NaiveJudge.isLinearizable(history, 9);

            var steps = new KeySteps("k0", history, null);
            var actual = steps.violations().isEmpty()
                    && LinearizabilityChecker.search(steps).isEmpty();

            assertThat(actual).as("seed %d: %s", seed, history).isEqualTo(expected);
            accepted += expected ? 1 : 0;
            refused += expected ? 0 : 1;
        }
        assertThat(accepted).isGreaterThan(histories / 8);
        assertThat(refused).isGreaterThan(histories / 8);
    }

    @Test
    void thousands_of_operations_with_dozens_of_unknown_outcomes_are_checked_in_seconds() {
        var plan = new SimulatedStore.Plan(16, 1, 2_500, 0.02, 0, false);
        var history = SimulatedStore.run(1, plan).operations();
        var bare = history.stream()
                .map(operation -> operation.with(Mutation.withoutStore(operation.result())))
                .toList();
        var start = System.nanoTime();

        assertThat(LinearizabilityChecker.check(history)).isEmpty();
        assertThat(LinearizabilityChecker.check(bare)).isEmpty();
        for (var mutation : Mutation.values()) {
            var wrong = mutation.of(history, new Random(7)).orElseThrow();
            assertThat(LinearizabilityChecker.check(wrong))
                    .as("after %s", mutation)
                    .isNotEmpty();
        }
        var swapped = Mutation.SWAPPED_REVISIONS.of(bare, new Random(7)).orElseThrow();
        assertThat(LinearizabilityChecker.search(new KeySteps("k0", swapped, null)))
                .isNotEmpty();

        System.out.printf(
                "%d operations, judged 8 times in %d ms%n", history.size(), (System.nanoTime() - start) / 1_000_000);
    }

    /** Creates a short history on one key with few values; about two of three have an error. */
    private static List<Operation> brief(long seed, Random random) {
        var plan = new SimulatedStore.Plan(3, 1, 7, 0.25, seed % 2 == 0 ? 2 : 0, random.nextBoolean());
        var history = SimulatedStore.run(seed, plan).operations();
        if (random.nextBoolean()) {
            history = history.stream()
                    .map(operation -> operation.with(Mutation.withoutStore(operation.result())))
                    .toList();
        }
        var mutations = List.of(Mutation.values());
        var mutation = mutations.get(random.nextInt(mutations.size()));
        return random.nextInt(3) == 0 ? history : mutation.of(history, random).orElse(history);
    }
}
