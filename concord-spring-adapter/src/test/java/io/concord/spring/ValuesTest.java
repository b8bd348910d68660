package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Sets;
import io.concord.embedded.ConcordTest;
import io.concord.spring.shop.Catalogue.Language;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.Pair;
import kotlin.collections.CollectionsKt;
import kotlin.collections.MapsKt;
import kotlin.collections.SetsKt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;

/** Tests that Concord returns the results of methods just like Spring's in-memory cache, in particular empty ones. */
@ConcordTest
class ValuesTest {
    @ParameterizedTest
    @MethodSource("values")
    void a_value_is_returned_as_by_the_in_memory_cache(Object value) {
        assertThat(returned(new ConcurrentMapCacheManager(), value)).isEqualTo(value);
        try (var embedded = new EmbeddedManager()) {
            var manager = ConcordCacheManager.builder(embedded.manager()).build();

            assertThat(returned(manager, value)).isEqualTo(value);
        }
    }

    static Stream<Object> values() {
        return Stream.of(
                ImmutableList.of(),
                ImmutableList.of(1, 2),
                ImmutableSet.of(),
                ImmutableSet.of(1, 2),
                ImmutableMap.of(),
                ImmutableMap.of(1, "a", 2, "b"),
                ImmutableMap.of(1, "a", 2, "b").entrySet(),
                ImmutableBiMap.of(1, "a"),
                ImmutableSortedSet.of(2, 1),
                ImmutableSortedMap.of(1, "a"),
                ImmutableMultiset.of(1, 1),
                ImmutableListMultimap.of(),
                ImmutableListMultimap.of(1, "a"),
                ImmutableTable.of(1, 2, "a"),
                Sets.immutableEnumSet(Language.DE, Language.EN),
                CollectionsKt.emptyList(),
                CollectionsKt.build(CollectionsKt.createListBuilder()),
                CollectionsKt.build(filled(CollectionsKt.createListBuilder())),
                SetsKt.emptySet(),
                SetsKt.build(SetsKt.createSetBuilder()),
                MapsKt.emptyMap(),
                MapsKt.build(MapsKt.createMapBuilder()),
                new Pair<>("a", List.of()),
                Collections.emptySortedSet(),
                new ArrayList<>(List.of(1, 2, 3)).subList(0, 2),
                List.of(1, 2, 3).subList(0, 2),
                new HashMap<>(Map.of(1, "a")).keySet(),
                new HashMap<>(Map.of(1, "a")).entrySet(),
                Stream.of(1, 2).collect(Collectors.partitioningBy(number -> number > 1)),
                Collections.emptyNavigableMap(),
                Page.empty(),
                new PageImpl<>(List.of("a")),
                new PageImpl<>(List.of("a"), PageRequest.of(0, 1), 2));
    }

    private static List<Object> filled(List<Object> list) {
        list.add("a");
        return list;
    }

    private static Object returned(CacheManager manager, Object value) {
        var cache = Objects.requireNonNull(manager.getCache("values"));
        cache.put("key", value);
        return Objects.requireNonNull(Objects.requireNonNull(cache.get("key")).get());
    }
}
