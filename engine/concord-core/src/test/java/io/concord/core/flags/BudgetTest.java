package io.concord.core.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Named.named;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Flags that would take all time, memory or stack. The JSON has single quotes. */
class BudgetTest {
    private static final String SUM = "{'var': 'accumulator'}";
    private static final String CONTEXT =
            "{'targetingKey': '" + "u".repeat(50_000) + "', 'list': [" + times(1000, i -> "1") + "]}";

    private static String times(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
    }

    private static String flag(String condition) {
        return "{'variants': {'on': true}, 'targeting': {'if': [" + condition + ", 'on']}}";
    }

    private static String reducing(String step, String first) {
        return flag("{'reduce': [{'var': 'list'}, " + step + ", " + first + "]}");
    }

    private static Document read(String json, Budget budget) {
        return Document.ofJson(json.replace('\'', '"'), budget);
    }

    private static Evaluation evaluate(String flag, String shared, Budget budget) {
        return new Flag("a", read(flag, budget), new SharedRules(read(shared, budget), budget))
                .evaluate(Attributes.of(read(CONTEXT, budget).root()), () -> 0);
    }

    static Stream<Named<String>> wasteful() {
        var ten = "[" + times(10, i -> "1") + "]";
        var digits = "12345678901234567." + "1".repeat(1000);
        return Stream.of(
                named("a text that doubles", reducing("{'cat': [" + SUM + "," + SUM + "]}", "'a'")),
                named("a list that doubles", reducing("{'merge': [" + SUM + "," + SUM + "]}", "[1]")),
                named("a tree that doubles", reducing("[" + SUM + "," + SUM + "]", "1")),
                named("a list that deepens", reducing("[" + SUM + "]", "1")),
                named("loops in loops", flag(("{'all': [" + ten + ",").repeat(20) + "true" + "]}".repeat(20))),
                named("maps in maps", flag(("{'map': [" + ten + ",").repeat(20) + "1" + "]}".repeat(20))),
                named("growing digits", flag("{'*': [" + digits + "," + times(50_000, i -> "1.0000001") + "]}")),
                named("a search", flag("{'in': ['" + "a".repeat(300_000) + "b', '" + "a".repeat(600_000) + "']}")),
                named("hashes", flag("[" + times(20_000, i -> "{'fractional': [['on']]}") + "]")),
                named("copies of the context", flag("[" + times(20_000, i -> "{'var': 'list'}") + "]")),
                named("copies of the facts", flag("{'cat': [" + times(20_000, i -> "{'var': ''}") + "]}")),
                named("many values", flag("[" + times(500_000, i -> "0") + "]")),
                named("many levels", flag("[".repeat(200) + "]".repeat(200))),
                named("shared rules that double", flag("{'$ref': 'r60'}")),
                named(
                        "mistakes that list all variants",
                        "{'variants': {" + times(20_000, i -> "'v" + i + "': 1") + "}, 'targeting': {'if': ["
                                + times(20_000, i -> "1, 'x" + i + "'") + "]}}"));
    }

    @ParameterizedTest
    @MethodSource("wasteful")
    void a_budget_ends_the_work(String flag) {
        var doubling = "{'r0': true, "
                + times(60, i -> "'r%d': {'and': [{'$ref': 'r%d'}, {'$ref': 'r%d'}]}".formatted(i + 1, i, i)) + "}";

        assertThatExceptionOfType(Budget.ExceededException.class)
                .isThrownBy(() -> evaluate(flag, doubling, Budget.ofRequest()));
    }

    @Test
    void a_budget_suffices_for_a_list_of_50_000_users() {
        var users = times(50_000, i -> "'u%05d@acme.com'".formatted(i));

        var evaluation = evaluate(flag("{'in': ['u49999@acme.com', [" + users + "]]}"), "{}", Budget.ofRequest());

        assertThat(evaluation.variant()).isEqualTo("on");
    }

    @Test
    void shared_rules_cannot_add_up_to_more_levels_than_a_text_may_have() {
        IntFunction<String> deep = i -> "{'!!': ".repeat(900) + "{'$ref': 'r" + i + "'}" + "}".repeat(900);
        var upwards = "{'r0': true, " + times(20, i -> "'r" + (i + 1) + "': " + deep.apply(i)) + "}";
        var downwards = "{" + times(20, i -> "'r" + i + "': " + deep.apply(i + 1)) + ", 'r20': true}";
        var chain = "{'r0': true, " + times(20_000, i -> "'r" + (i + 1) + "': {'$ref': 'r" + i + "'}") + "}";

        assertThat(error("{'$ref': 'r1'}", upwards)).isEmpty();
        assertThat(error(deep.apply(1), upwards)).contains("more than 1000 levels");
        assertThat(error("{'$ref': 'r20'}", upwards)).contains("'r20' is invalid");
        assertThat(error("{'$ref': 'r0'}", downwards)).contains("'r0' is invalid");
        assertThat(error("{'$ref': 'r20000'}", chain)).contains("'r20000' is invalid");
    }

    private static String error(String condition, String shared) {
        return evaluate(flag(condition), shared, Budget.UNLIMITED).error();
    }
}
