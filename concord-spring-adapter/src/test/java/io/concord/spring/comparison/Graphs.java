package io.concord.spring.comparison;

import com.google.common.collect.ImmutableList;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;

/** Generates the objects that methods return. The same seed gives an equal graph of new objects. */
@SuppressWarnings("serial")
final class Graphs {
    record Item(int id, Object part) {}

    record Pair(Object left, Object right) implements Serializable {}

    record Html(String text) implements Serializable {
        Html {
            text = text.replace("&", "&amp;");
        }
    }

    static class Bean {
        @Nullable Object part;

        Bean with(Object value) {
            part = value;
            return this;
        }
    }

    static final class Inheriting extends Bean implements Serializable {}

    static class Named {
        final Object name;

        Named(Object name) {
            this.name = name;
        }
    }

    static final class WithoutConstructor extends Named implements Serializable {
        WithoutConstructor(Object name) {
            super(name);
        }
    }

    static final class Singleton implements Serializable {
        static final Singleton INSTANCE = new Singleton();
    }

    static final class Paged extends ArrayList<Object> {
        final Object cursor;

        Paged(List<Object> content, Object cursor) {
            super(content);
            this.cursor = cursor;
        }
    }

    /** Loses a digit if it has one after the point. */
    record Rounded(double amount) implements Serializable {
        Object writeReplace() {
            return new Rounded(Math.floor(amount));
        }
    }

    static final class Person implements Serializable {
        final Set<Person> friends = new HashSet<>();
        final String name;

        Person(String name) {
            this.name = name;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Person person && Objects.equals(name, person.name);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(name);
        }
    }

    private final Random random;
    private final boolean unusual;

    private Graphs(long seed, boolean unusual) {
        this.random = new Random(seed);
        this.unusual = unusual;
    }

    /** @param unusual whether the graph may have parts that are hard to copy */
    static Object of(long seed, boolean unusual) {
        var graphs = new Graphs(seed, unusual);
        return graphs.any(graphs.random.nextInt(4));
    }

    private Object any(int depth) {
        if (unusual && random.nextInt(3) == 0) {
            return unusual(depth - 1);
        }
        return depth <= 0 ? leaf() : composed(depth - 1);
    }

    private Object leaf() {
        return switch (random.nextInt(14)) {
            case 0 -> random.nextInt();
            case 1 -> random.nextLong();
            case 2 -> List.of(-0.0, Double.NaN, random.nextDouble()).get(random.nextInt(3));
            case 3 -> BigDecimal.valueOf(random.nextInt(1000) * 100L, random.nextInt(30) - 5);
            case 4 -> instant().atZone(ZoneId.of("Europe/Paris"));
            case 5 -> Date.from(instant());
            case 6 -> Timestamp.from(instant());
            case 7 -> new UUID(random.nextLong(), random.nextLong());
            case 8 -> DayOfWeek.of(1 + random.nextInt(7));
            case 9 -> text().getBytes(StandardCharsets.UTF_8);
            case 10 -> random.ints(3).toArray();
            default -> text();
        };
    }

    private Object composed(int depth) {
        return switch (random.nextInt(14)) {
            case 0 -> list(depth);
            case 1 -> List.copyOf(list(depth));
            case 2 -> list(depth).toArray();
            case 3 -> filled(new HashMap<>(), depth);
            case 4 -> filled(new LinkedHashMap<>(), depth);
            case 5 -> filled(new TreeMap<>(Comparator.reverseOrder()), depth);
            case 6 -> new LinkedHashSet<>(List.of(text(), new Item(1, text()), instant()));
            case 7 -> new Item(random.nextInt(), any(depth));
            case 8 -> new Item(random.nextInt(), Optional.of(any(depth)));
            case 9 -> new Pair(any(depth), any(depth));
            case 10 -> Arrays.asList(any(depth), null);
            case 11 -> {
                var shared = new Bean().with(any(depth));
                yield new Pair(shared, shared);
            }
            case 12 -> {
                var parent = new Bean();
                yield parent.with(new ArrayList<>(List.of(any(depth), new Bean().with(parent))));
            }
            default -> new Bean().with(any(depth));
        };
    }

    private Object unusual(int depth) {
        return switch (random.nextInt(18)) {
            case 0 -> new Inheriting().with(any(depth));
            case 1 -> new WithoutConstructor(any(depth));
            case 2 -> new Html(text());
            case 3 -> Singleton.INSTANCE;
            case 4 -> new Paged(list(depth), any(depth));
            case 5 -> new Rounded(random.nextInt(100) / 2.0);
            case 6 -> friends();
            case 7 ->
                filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER), depth).keySet();
            case 8 -> filled(new TreeMap<>((left, right) -> right.compareTo(left)), depth);
            case 9 -> filled(new LinkedHashMap<>(), depth).values();
            case 10 -> ImmutableList.copyOf(list(depth)).reverse();
            case 11 -> new PageImpl<>(list(depth), PageRequest.of(2, 5), 100);
            case 12 -> new StringBuilder(text());
            case 13 -> Map.entry(text(), any(depth));
            case 14 -> {
                var list = list(depth);
                var item = new Pair(text(), list);
                list.add(item);
                yield item;
            }
            case 15 -> Collections.unmodifiableMap(filled(new ConcurrentHashMap<>(), depth));
            case 16 ->
                filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER), depth).tailMap("B");
            default -> new Bean() {}.with(any(depth));
        };
    }

    private Person friends() {
        var people = Stream.generate(() -> new Person(text())).limit(3).toList();
        for (int links = random.nextInt(8); links > 0; links--) {
            people.get(random.nextInt(3)).friends.add(people.get(random.nextInt(3)));
        }
        return people.get(0);
    }

    private List<Object> list(int depth) {
        return new ArrayList<>(
                Stream.generate(() -> any(depth)).limit(random.nextInt(4)).toList());
    }

    private <M extends Map<String, Object>> M filled(M map, int depth) {
        list(depth).forEach(value -> map.put(text(), value));
        return map;
    }

    private String text() {
        return List.of("", "alice", "R&D", "Zoë\t", "a,(b)~", "\uD83D").get(random.nextInt(6)) + random.nextInt(100);
    }

    private Instant instant() {
        return Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
    }

    /** Changes an object as a careless owner would. Immutable objects stay as they are. */
    static void spoil(@Nullable Object value) {
        if (value instanceof Bean bean) {
            bean.with("spoiled");
        } else if (value instanceof Item item) {
            spoil(item.part());
        } else if (value instanceof ArrayList<?> list) {
            list.clear();
        } else if (value instanceof List<?> list) {
            list.forEach(Graphs::spoil);
        } else if (value instanceof HashMap<?, ?> map) {
            map.clear();
        } else if (value instanceof byte[] bytes) {
            Arrays.fill(bytes, (byte) 0);
        } else if (value instanceof Date date) {
            date.setTime(0);
        }
    }
}
