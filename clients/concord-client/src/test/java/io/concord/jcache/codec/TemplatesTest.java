package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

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
                new Restored(), new RestoredChild(), new Resolved(), new Constructed(), new Line(new Row()));
    }

    @Test
    void a_value_with_another_mutable_part_has_no_template() {
        assertNoTemplateWith(
                new int[1],
                new HashMap<>(),
                new Timestamp(1),
                new Object(),
                List.of(new Row()),
                Collections.unmodifiableList(new ArrayList<>()));
    }

    private void assertNoTemplateWith(Object... parts) {
        assertThat(parts)
                .allSatisfy(part -> assertThat(templates.of(new Order(part))).isNull());
    }
}
