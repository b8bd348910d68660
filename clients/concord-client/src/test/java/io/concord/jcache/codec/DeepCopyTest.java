package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cache.objects.DeepCopy;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import javax.cache.CacheException;
import javax.sql.rowset.serial.SerialBlob;
import org.junit.jupiter.api.Test;

class DeepCopyTest {
    record Price(BigDecimal amount, LocalDate since) {}

    record Roles(List<String> names) {}

    static final class Node {
        final List<Object> children = new ArrayList<>();
    }

    @Test
    void an_immutable_value_is_not_copied() {
        var price = new Price(BigDecimal.ONE, LocalDate.EPOCH);

        assertThat(DeepCopy.of(price)).isSameAs(price);
    }

    @Test
    void a_change_of_the_original_does_not_show_in_the_copy() {
        var names = new ArrayList<>(List.of("user"));
        var node = new Node();
        node.children.add(new HashMap<>(Map.of("roles", new Roles(names))));
        var time = Timestamp.valueOf("2020-01-01 10:00:00.123456");
        var sorted = new TreeSet<>(names);
        var calendar = new GregorianCalendar(2020, 1, 1);
        Object[] row = {node, time, sorted, calendar, new byte[] {1}};

        var copy = DeepCopy.of(row);
        assertThat(copy).usingRecursiveComparison().isEqualTo(row);
        names.add("admin");
        time.setNanos(0);
        sorted.clear();
        calendar.clear();
        ((byte[]) row[4])[0] = 2;

        assertThat(copy).isInstanceOfSatisfying(Object[].class, columns -> {
            assertThat(((Node) columns[0]).children).containsExactly(Map.of("roles", new Roles(List.of("user"))));
            assertThat(columns)
                    .endsWith(
                            Timestamp.valueOf("2020-01-01 10:00:00.123456"),
                            new TreeSet<>(List.of("user")),
                            new GregorianCalendar(2020, 1, 1),
                            new byte[] {1});
        });
    }

    @Test
    void a_locator_and_a_cycle_are_refused() throws SQLException {
        var cycle = new Node();
        cycle.children.add(cycle);

        for (var value : List.of(new SerialBlob(new byte[1]), cycle)) {
            assertThatThrownBy(() -> DeepCopy.of(value))
                    .isInstanceOf(CacheException.class)
                    .hasMessageContaining("cannot be copied");
        }
    }
}
