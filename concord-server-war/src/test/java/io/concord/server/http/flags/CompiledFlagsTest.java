package io.concord.server.http.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.flags.Flag;
import io.concord.core.model.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The JSON has single quotes. */
class CompiledFlagsTest {
    private static final String PLAIN = "{'variants': {'on': true, 'off': false}, 'defaultVariant': 'off'}";
    private static final String REFERRING = "{'variants': {'on': true, 'off': false}, 'targeting': {'$ref': 'a'}}";
    private static final String WASTEFUL = "{'variants': {'on': true}, 'targeting': {'reduce': [[" + "1,".repeat(64)
            + "1], {'cat': [{'var': 'accumulator'}, {'var': 'accumulator'}]}, 'a']}}";

    private final CompiledFlags flags = new CompiledFlags(100_000);
    private String shared = "{'a': 'on'}";

    @Test
    void a_flag_is_compiled_again_only_if_it_or_its_shared_rules_change() {
        var plain = get("plain", PLAIN);
        var referring = get("referring", REFERRING);
        assertThat(get("referring", REFERRING)).isSameAs(referring);

        shared = "{'a': 'off'}";

        assertThat(variant(get("referring", REFERRING))).isEqualTo("off");
        assertThat(get("plain", PLAIN)).isSameAs(plain);
        assertThat(get("plain", REFERRING)).isNotSameAs(plain);
    }

    @Test
    void the_default_heap_keeps_thirty_lists_of_5000_users() {
        var kept = CompiledFlags.forHeap(240 << 20);
        var users = IntStream.range(0, 5_000)
                .mapToObj(user -> "'user-" + user + "@example.com'")
                .collect(Collectors.joining(","));
        var list = value(
                "{'variants': {'on': true}, 'targeting': {'if': [{'in': [{'var': 'mail'}, [" + users + "]]}, 'on']}}");
        Supplier<List<Flag>> request = () -> {
            kept.budget().beginRequest();
            return IntStream.range(0, 30)
                    .mapToObj(flag -> kept.get(new CompiledFlags.Name("flags/", "list-" + flag), list, Optional::empty))
                    .toList();
        };

        assertThat(request.get())
                .zipSatisfy(request.get(), (first, second) -> assertThat(second).isSameAs(first));
    }

    @Test
    void a_full_cache_forgets_its_flags() {
        var first = get("first", PLAIN);

        for (int i = 0; i < 1_000; i++) {
            get("other-" + i, PLAIN);
        }

        assertThat(get("first", PLAIN)).isNotSameAs(first);
    }

    @Test
    void a_flag_that_is_too_complex_is_read_once() {
        var deep = "[".repeat(200);
        assertThatThrownBy(() -> get("deep", deep)).hasMessageContaining("100 levels");

        flags.budget().beginRequest();

        assertThatThrownBy(() -> get("deep", deep)).hasMessageContaining("100 levels");
        assertThat(flags.budget().spent()).isZero();
    }

    @Test
    void a_used_up_request_evaluates_only_small_flags_and_does_not_affect_the_next() {
        var large = PLAIN + " ".repeat(10_000);
        for (int i = 0; i < 4; i++) {
            assertThatThrownBy(() -> variant(get("wasteful", WASTEFUL))).hasMessageContaining("exceeds the limit");
        }

        assertThatThrownBy(() -> get("large", large)).hasMessageContaining("limit for one request");
        assertThat(variant(get("plain", PLAIN))).isEqualTo("off");

        flags.budget().beginRequest();
        assertThat(variant(get("large", large))).isEqualTo("off");
    }

    private Flag get(String name, String json) {
        return flags.get(new CompiledFlags.Name("flags/", name), value(json), () -> Optional.of(value(shared)));
    }

    private String variant(Flag flag) {
        flags.budget().beginStep();
        return String.valueOf(flag.evaluate(name -> null, () -> 0).variant());
    }

    private static Value value(String json) {
        return Value.of(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), "application/json");
    }
}
