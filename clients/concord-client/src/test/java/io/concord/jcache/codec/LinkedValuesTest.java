package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.objects.DeepCopy;
import io.concord.cache.objects.HeapSize;
import io.concord.cache.objects.LiveObjects;
import io.concord.cache.objects.ValueDigest;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** These values have few objects, and so many paths that a walk along each path would never end. */
class LinkedValuesTest {
    private final Codecs codecs =
            new Codecs(getClass().getClassLoader(), SerialSettings.defaults().withFilter("io.concord.jcache.codec.*"));

    record Fork(Object left, Object right) {}

    /** Has no {@code hashCode}, so each set of rows has another order. */
    static final class Row {
        final Set<Row> related = new HashSet<>();
        final Map<Row, Integer> ranks = new HashMap<>();
        Object data;

        Row(Object data) {
            this.data = data;
        }
    }

    private static List<Row> rows(int count, IntFunction<Object> data, BiPredicate<Integer, Integer> areRelated) {
        var rows = IntStream.range(0, count).mapToObj(data).map(Row::new).toList();
        for (int from = 0; from < count; from++) {
            for (int to = 0; to < count; to++) {
                if (areRelated.test(from, to)) {
                    rows.get(from).related.add(rows.get(to));
                    rows.get(from).ranks.put(rows.get(to), 1);
                }
            }
        }
        return rows;
    }

    private static List<Row> clique() {
        return rows(16, id -> id, (from, to) -> true);
    }

    private static Object nested(int depth, Object end, UnaryOperator<Object> level) {
        return Stream.iterate(end, level).skip(depth).findFirst().orElseThrow();
    }

    private static Object diamonds(Object end) {
        return nested(50, end, next -> new Fork(next, next));
    }

    private static long digest(Object value) {
        var digest = ValueDigest.ofAll(value);
        assertThat(digest.obstacle()).isEmpty();
        return digest.with("key");
    }

    private static Set<String> differences(Object one, Object other) {
        return ValueDigest.ofData(one).differences(ValueDigest.ofData(other));
    }

    @Test
    void a_tree_keeps_the_digest_that_released_clients_give_it() {
        var tree = new Fork(
                Map.of("a", List.of(1, 2L), "b", Set.of("x", "y")),
                new Object[] {Optional.empty(), new byte[1], Map.entry(1, 2)});

        assertThat(digest(tree)).isEqualTo(-6017297718643932736L);
    }

    @Test
    void a_change_at_the_far_end_shows_in_cycles_diamonds_and_chains() {
        List<UnaryOperator<Object>> shapes = List.of(
                LinkedValuesTest::diamonds,
                end -> nested(200, end, next -> List.of(next, next)),
                end -> nested(10_000, end, next -> new Fork("link", next)),
                end -> rows(40, id -> id == 39 ? end : id, (from, to) -> true).get(0),
                end -> rows(40, id -> id == 39 ? end : "alike", (from, to) -> true)
                        .get(0),
                end -> rows(40, id -> id == 39 ? end : id, (from, to) -> Math.abs(from - to) == 1)
                        .get(0));

        for (var shape : shapes) {
            assertThat(digest(shape.apply("old")))
                    .isEqualTo(digest(shape.apply("old")))
                    .isNotEqualTo(digest(shape.apply("new")));
            assertThat(differences(shape.apply("old"), shape.apply("old"))).isEmpty();
            assertThat(differences(shape.apply("old"), shape.apply("new"))).isNotEmpty();
        }
    }

    @Test
    void each_graph_of_three_rows_has_its_own_digest() {
        Supplier<List<Long>> digests = () -> IntStream.range(0, 1 << 9)
                .mapToObj(edges -> rows(3, id -> "alike", (from, to) -> ((edges >> (3 * from + to)) & 1) == 1))
                .map(rows -> {
                    rows.forEach(row -> row.data = rows);
                    return digest(rows);
                })
                .toList();

        assertThat(digests.get()).doesNotHaveDuplicates().isEqualTo(digests.get());
    }

    @Test
    void a_shared_object_counts_like_a_copy() {
        var address = new Fork("Paris", List.of(1));
        var shared = Map.of("home", address, "work", address);
        var copied = Map.of("home", address, "work", new Fork("Paris", List.of(1)));

        assertThat(digest(shared)).isEqualTo(digest(copied));
        assertThat(differences(shared, copied)).isEmpty();
    }

    @Test
    void a_reference_to_another_known_object_is_a_difference() {
        var one = clique();
        var other = clique();

        assertThat(differences(new Fork(one, one.get(1)), new Fork(other, other.get(2))))
                .containsExactly("result.right.data");
    }

    @Test
    void linked_values_are_weighed_shown_and_stored() {
        var lists = nested(4, "end", next -> List.copyOf(Collections.nCopies(1_000, next)));

        for (var value : List.of(rows(8, id -> id, (from, to) -> true), diamonds("end"), lists)) {
            assertThat(HeapSize.of("key", value, Long.MAX_VALUE, unknown -> {})).isLessThan(100_000);
            assertThat(LiveObjects.of(value)).isNotNull();
            assertThat(codecs.values(Object.class).encodeResult(value, Object.class))
                    .isNotNull();
        }
    }

    @Test
    void a_column_with_diamonds_is_shared_if_it_is_immutable_and_otherwise_refused() {
        assertThat(DeepCopy.isImmutable(diamonds("end"))).isTrue();
        assertThatThrownBy(() -> DeepCopy.of(diamonds(new int[1]))).hasMessageContaining("repeats its objects");
    }

    static final class Entity {
        final int id = 7;
        final Object parts = diamonds("end");

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Entity entity && id == entity.id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    @Test
    void an_entity_with_diamonds_can_be_a_key() {
        var keys = codecs.keys(Object.class);
        var local = keys.ofLocalValues();

        assertThat(keys.ofMethods().aliases(new Entity())).isEmpty();
        assertThat(keys.ofMethods().encode(new Entity()))
                .isEqualTo(local.name(new Entity()).name());
    }
}
