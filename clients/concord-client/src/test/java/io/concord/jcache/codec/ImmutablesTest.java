package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.codec.reflect.Immutables;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ImmutablesTest {
    record Box(@Nullable Object content) {}

    record Loose(int id, String note) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Loose loose && loose.id == id;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    @Test
    void values_of_the_jdk_and_records_and_immutable_collections_of_them_are_immutable() {
        assertThat(List.of(
                        "a",
                        BigDecimal.ONE,
                        Instant.EPOCH,
                        TimeUnit.DAYS,
                        new Box(null),
                        Map.of(1, Set.of(new Box(Optional.of(List.of()))))))
                .allMatch(Immutables::isValue)
                .allMatch(Immutables::isKey);
    }

    @Test
    void one_mutable_part_makes_the_whole_mutable() {
        for (var part :
                List.of(new byte[1], new AtomicLong(), new ArrayList<>(), Arrays.asList(1, 2), new StringBuilder())) {
            assertThat(List.of(part, new Box(part), List.of(part), Map.of(1, part), Map.of(part, 1), Optional.of(part)))
                    .noneMatch(Immutables::isValue)
                    .noneMatch(Immutables::isKey);
        }
    }

    @Test
    void views_and_records_with_their_own_equals_are_no_keys() {
        assertThat(List.of(Collections.unmodifiableList(new ArrayList<>()), new Loose(1, "a")))
                .allMatch(Immutables::isValue)
                .noneMatch(Immutables::isKey);
    }
}
