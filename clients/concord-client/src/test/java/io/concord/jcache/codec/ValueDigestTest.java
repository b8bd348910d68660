package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.objects.ValueDigest;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ValueDigestTest {
    record Line(String product, int price) {}

    record Order(List<Line> lines, Object note) {}

    /** Has no {@code equals}. */
    static final class Node {
        final String name;

        @Nullable Node next;

        transient int uses;
        int hash;

        Node(String name) {
            this.name = name;
        }
    }

    /** A list with data beside its elements. */
    @SuppressWarnings("serial")
    static final class Page extends ArrayList<String> {
        final int total;

        Page(int total) {
            this.total = total;
        }
    }

    private static long digest(Object value) {
        var digest = ValueDigest.ofAll(value);
        assertThat(digest.obstacle()).isEmpty();
        return digest.with("key");
    }

    private static Node ring(String one, String other) {
        var first = new Node(one);
        first.next = new Node(other);
        first.next.next = first;
        return first;
    }

    private static List<Long> digests() {
        var used = new Node("a");
        used.uses++;
        var simple = Stream.of(1, 1L, "1", 1.0, "", "\ud800", "\ud801", DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
        var empty = Stream.of(List.of(), Set.of(), Map.of(), Optional.empty());
        var lists = Stream.of(List.of(1, 2), List.of(2, 1), List.of(List.of(1), 2), new Page(1), new Page(2));
        var others = Stream.of(
                Optional.of(1),
                Set.of(1, 2),
                Map.of(1, 2),
                Map.of(2, 1),
                new byte[] {1},
                new byte[] {2},
                new int[] {3},
                Timestamp.from(Instant.ofEpochSecond(1, 1)),
                Timestamp.from(Instant.ofEpochSecond(1, 2)),
                Set.of(new Line("a", 1), new Line("b", 2)),
                Set.of(new Line("a", 2), new Line("b", 1)),
                Collections.unmodifiableSet(new LinkedHashSet<>(List.of("x", "y"))),
                Collections.unmodifiableSet(new LinkedHashSet<>(List.of("y", "x"))),
                new Node("a"),
                used,
                ring("a", "b"),
                ring("a", "c"),
                new AtomicReference<>(1),
                new AtomicReference<>(2),
                new AtomicInteger(1));
        return Stream.of(simple, empty, lists, others)
                .flatMap(values -> values.map(ValueDigestTest::digest))
                .toList();
    }

    @Test
    void different_values_have_different_digests_and_rebuilt_ones_the_same() {
        assertThat(digests()).doesNotHaveDuplicates().isEqualTo(digests());
    }

    @Test
    void the_order_of_a_hash_table_and_the_class_of_a_list_do_not_count() {
        var large = new HashSet<Integer>(1_000);
        large.addAll(List.of(1, 17, 112));

        assertThat(digest(large))
                .isEqualTo(digest(new HashSet<>(List.of(112, 17, 1))))
                .isEqualTo(digest(Set.of(17, 1, 112)));
        assertThat(digest(new ArrayList<>(List.of(1)))).isEqualTo(digest(List.of(1)));
    }

    @Test
    void hidden_state_is_an_obstacle_whose_text_has_no_data() {
        Supplier<String> lambda = "secret"::trim;

        for (var hidden :
                List.of(new ReentrantLock(), lambda, new IllegalStateException("secret"), new Thread("secret"))) {
            assertThat(ValueDigest.ofAll(new Order(List.of(), hidden))
                            .obstacle()
                            .orElseThrow())
                    .startsWith("result.note is a ")
                    .doesNotContain("secret");
        }
        assertThat(ValueDigest.ofAll(Collections.nCopies(300_000, 1)).obstacle())
                .isPresent();
    }

    @Test
    void differences_name_fields_and_ignore_order_helpers_and_unreadable_parts() {
        var used = new Node("a");
        used.uses++;
        used.hash++;
        var old = ValueDigest.ofData(new Order(List.of(new Line("a", 1), new Line("b", 2)), used));

        assertThat(old.differences(
                        ValueDigest.ofData(new Order(List.of(new Line("b", 2), new Line("a", 3)), new Node("a")))))
                .containsExactly("result.lines[].price");
        assertThat(old.differences(ValueDigest.ofData(
                        new Order(List.of(new Line("a", 1), new Line("b", 2)), new ReentrantLock()))))
                .isEmpty();
    }
}
