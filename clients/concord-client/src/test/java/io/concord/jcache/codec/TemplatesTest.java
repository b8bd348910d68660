package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.codec.values.Templates;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@SuppressWarnings({"serial", "JavaUtilDate"}) // The beans of applications have such fields.
class TemplatesTest {
    private final Templates templates = new Templates();

    static class Row implements Serializable {
        long id = 7;
    }

    static class Order extends Row {
        final Date placed = Date.from(Instant.ofEpochMilli(-1_001));
        final List<Object> parts;

        Order(@Nullable Object... parts) {
            this.parts = new ArrayList<>(Arrays.asList(parts));
        }
    }

    static class Restored extends Row {
        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
        }
    }

    static class RestoredChild extends Restored {}

    static class Resolved extends Row {
        Object readResolve() {
            return this;
        }
    }

    static class Base {}

    static class Constructed extends Base implements Serializable {}

    record Line(Row row) implements Serializable {}

    record Counted(Row row) {
        Counted {
            row.id++;
        }
    }

    static class Offer {
        long price = 5;
    }

    static class Initialized {
        transient long createdNanos = System.nanoTime();
    }

    static class Singleton {
        static final Singleton INSTANCE = new Singleton();
    }

    static List<Function<Row, Object>> containers() {
        return List.of(
                Line::new,
                List::of,
                row -> new HashMap<>(Map.of("tea", row)),
                row -> new LinkedHashMap<>(Map.of("tea", row)),
                row -> new TreeMap<>(Map.of("tea", row)));
    }

    @ParameterizedTest
    @MethodSource("containers")
    void a_container_is_copied_with_its_beans(Function<Row, Object> container) {
        var row = new Row();
        var template = Objects.requireNonNull(templates.of(container.apply(row)));

        row.id++;

        assertThat(template.newCopy()).usingRecursiveComparison().isEqualTo(container.apply(new Row()));
    }

    @Test
    void copies_share_no_plain_bean_no_map_and_no_set() {
        var value = new Order(new Offer(), new HashMap<>(Map.of("tea", 1)), new LinkedHashSet<>(List.of(2, 1)));
        var template = Objects.requireNonNull(templates.of(value));

        var changed = ((Order) template.newCopy()).parts;
        ((Offer) changed.get(0)).price++;
        ((Map<?, ?>) changed.get(1)).clear();
        ((Set<?>) changed.get(2)).clear();

        assertThat(template.newCopy())
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(value);
        assertThat(value.parts.get(2)).hasToString("[2, 1]");
    }

    @Test
    void no_change_of_the_value_or_of_a_copy_reaches_the_next_copy() {
        var value = order();
        var template = Objects.requireNonNull(templates.of(value));

        change(value);
        change((Order) template.newCopy());

        assertThat(template.newCopy())
                .usingRecursiveComparison()
                .withStrictTypeChecking()
                .isEqualTo(order());
    }

    private static Order order() {
        return new Order(new Row(), null, "rake", BigDecimal.TEN, DayOfWeek.MONDAY, List.of("sale"));
    }

    private static void change(Order order) {
        order.id++;
        order.placed.setTime(0);
        ((Row) order.parts.get(0)).id++;
        order.parts.add("spade");
    }

    @Test
    void a_value_with_a_cycle_or_a_repeated_mutable_part_has_no_template() {
        var row = new Row();
        var cycle = new Order();
        cycle.parts.add(cycle);

        assertThat(templates.of(new Order(row, row))).isNull();
        assertThat(templates.of(cycle)).isNull();
    }

    @Test
    void a_value_whose_deserialization_runs_its_own_code_has_no_template() {
        assertNoTemplateWith(
                new Restored(),
                new RestoredChild(),
                new Resolved(),
                new Constructed(),
                new Counted(new Row()),
                new Initialized(),
                Singleton.INSTANCE);
    }

    @Test
    void a_value_with_another_mutable_part_has_no_template() {
        assertNoTemplateWith(
                new int[1],
                new HashMap<>(Map.of(new Row(), 1)),
                new Timestamp(1),
                new Object(),
                new HashSet<>(Set.of(new Row())),
                Collections.unmodifiableList(new ArrayList<>()));
    }

    private void assertNoTemplateWith(Object... parts) {
        assertThat(parts)
                .allSatisfy(part -> assertThat(templates.of(new Order(part))).isNull());
    }
}
