package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.jcache.api.Values;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.transaction.support.TransactionTemplate;

/** A change of a local value reaches every equal key, also in another release, and spares the others where that is safe. */
@ConcordTest
class LocalKeysTest {
    private static final CacheSettings LOCAL = CacheSettings.DEFAULTS.withValues(Values.LOCAL);
    private static final List<UnaryOperator<Object>> NESTINGS = List.of(
            key -> key,
            key -> new SimpleKey("de", key),
            key -> new ArrayList<>(List.of(key)),
            key -> Map.of("book", Optional.of(key)),
            Box::new);

    /** The class {@code shop.KeyN} before and after a release. Its field {@code KEY} is the key of the same row in both. */
    private static final List<List<String>> CHANGED_CLASSES = List.of(
            List.of(bean("long id = 7;"), bean("long id = 7; public String toString() { return \"7\"; }")),
            List.of(bean("long id = 7;"), bean("long id = 7; String region = \"eu\";")),
            List.of(record("long id", "7"), record("long id, String region", "7, \"eu\"")),
            List.of(record("int shop, int id", "1, 7"), record("int id, int shop", "7, 1")),
            List.of(bean("int id = 7;"), bean("long id = 7;")),
            List.of(record("int id", "7"), record("long id", "7")),
            List.of(record("long id", "7"), bean("long id = 7;")),
            List.of(
                    record("long id", "7"),
                    "class # { record Renamed(long id) {} static Object KEY = new Renamed(7); }"),
            List.of("enum # { RED; static Object KEY = RED; }", "enum # { CRIMSON; static Object KEY = CRIMSON; }"));

    private final List<ConcordCacheManager> managers = new ArrayList<>();
    private final SoftAssertions softly = new SoftAssertions();

    enum Color {
        RED,
        GREEN
    }

    record Box(@Nullable Object content) implements Serializable {}

    record Shirt(int size, @Nullable Color color) implements Serializable {}

    /** Its methods are final, like those that the compiler writes. */
    record Title(String text) implements Serializable {
        @Override
        public final boolean equals(@Nullable Object other) {
            return other instanceof Title title && text.equalsIgnoreCase(title.text);
        }

        @Override
        public final int hashCode() {
            return text.toLowerCase(Locale.ROOT).hashCode();
        }
    }

    static final class Isbn implements Serializable {
        private static final long serialVersionUID = 1;
        private final String text;

        Isbn(String text) {
            this.text = text;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Isbn isbn && text.replace("-", "").equals(isbn.text.replace("-", ""));
        }

        @Override
        public int hashCode() {
            return text.replace("-", "").hashCode();
        }
    }

    static final class Price extends BigDecimal {
        private static final long serialVersionUID = 1;

        Price(String text) {
            super(text);
        }
    }

    static final class ByTitle extends Sort {
        private static final long serialVersionUID = 1;

        ByTitle() {
            super(List.of(Sort.Order.asc("title")));
        }
    }

    private record Pair(Object key, Object equal) {}

    @AfterEach
    void close() {
        managers.forEach(ConcordCacheManager::destroy);
    }

    @Test
    void a_change_reaches_an_equal_key_with_other_data_in_all_instances() {
        var writer = start(LOCAL);
        var reader = start(LOCAL);
        var pairs = new ArrayList<>(List.of(
                new Pair(new BigDecimal("1.5"), new Price("1.5")),
                new Pair(PageRequest.of(0, 9, Sort.by("title")), PageRequest.of(0, 9, new ByTitle())),
                new Pair(new SimpleKey(1, new String[] {"a"}), new SimpleKey(1, new Object[] {"a"})),
                new Pair(new SimpleKey(Color.RED, "RED"), new SimpleKey(Color.RED, "red".toUpperCase(Locale.ROOT)))));
        for (var nesting : NESTINGS) {
            pairs.add(new Pair(nesting.apply(new Isbn("978-3")), nesting.apply(new Isbn("9783"))));
            pairs.add(new Pair(nesting.apply(new Title("Emma")), nesting.apply(new Title("EMMA"))));
        }

        for (var pair : pairs) {
            assertChangesReach(writer, pair.equal(), List.of(writer, reader), pair.key());
            assertChangesReach(writer, pair.key(), List.of(writer, reader), pair.equal());
        }

        softly.assertAll();
    }

    @Test
    void a_change_reaches_the_key_of_another_release(@TempDir Path directory) throws Exception {
        try (var before = compile(directory.resolve("before"), 0);
                var after = compile(directory.resolve("after"), 1)) {
            var older = start(LOCAL, before);
            var newer = start(LOCAL, after);

            for (int i = 0; i < CHANGED_CLASSES.size(); i++) {
                for (var nesting : NESTINGS.subList(0, 2)) {
                    var oldKey = nesting.apply(key(before, i));
                    var newKey = nesting.apply(key(after, i));
                    assertChangesReach(older, oldKey, List.of(newer), newKey);
                    assertChangesReach(newer, newKey, List.of(older), oldKey);
                }
            }
        }

        softly.assertAll();
    }

    @Test
    void another_release_outdates_running_loads_and_uncommitted_puts(@TempDir Path directory) throws Exception {
        try (var before = compile(directory.resolve("before"), 0);
                var after = compile(directory.resolve("after"), 1)) {
            var older = start(LOCAL, before);
            var newer = start(LOCAL, after);
            var oldKey = key(before, 2);
            var newKey = key(after, 2);
            Runnable evictElsewhere =
                    () -> CompletableFuture.runAsync(() -> older.evict(oldKey)).join();

            newer.get(newKey, () -> {
                evictElsewhere.run();
                return "old";
            });
            softly.assertThat(newer.get(newKey)).as("load").isNull();

            inTransaction(() -> {
                newer.put(newKey, "old");
                evictElsewhere.run();
            });
            softly.assertThat(newer.get(newKey)).as("put").isNull();

            inTransaction(() -> {
                older.evict(oldKey);
                CompletableFuture.runAsync(() -> newer.get(newKey, () -> "old")).join();
            });
            softly.assertThat(newer.get(newKey)).as("load before the commit").isNull();
        }

        softly.assertAll();
    }

    @Test
    void an_eviction_of_an_ordinary_key_spares_the_others_and_has_the_name_of_the_shared_entry() {
        var reader = start(LOCAL);
        var day = LocalDate.of(2026, 1, 1);
        var keys = List.of(
                7L,
                "tea",
                new UUID(1, 2),
                Color.RED,
                new BigDecimal("1.5"),
                new Shirt(1, Color.RED),
                new Shirt(1, null),
                new SimpleKey(700L, 700L, "de", "DE".toLowerCase(Locale.ROOT), Color.GREEN),
                new SimpleKey(day, day.plusDays(0), day.plusDays(1).minusDays(1), Locale.GERMANY, "de"),
                new SimpleKey(new Box(new Box(900)), new Box(900), new int[] {1}, new int[] {1}),
                new SimpleKey(new Box(new Box(900)), new Box(900), new BigDecimal("2"), new BigDecimal("2.0")),
                new SimpleKey("tea", PageRequest.of(1, 20)),
                PageRequest.of(1, 20),
                PageRequest.of(1, 20, Sort.by("title", "year", "title")),
                Pageable.unpaged(),
                new LinkedHashSet<>(List.of(2, 1)),
                new HashMap<>(Map.of("size", Optional.of(1))));

        for (var next :
                List.<Supplier<Cache>>of(() -> reader, () -> start(LOCAL), () -> start(CacheSettings.DEFAULTS))) {
            var writer = next.get();
            // The first shared use drops all local values.
            writer.put("first", "use");
            for (var evicted : keys) {
                keys.forEach(key -> reader.get(key, () -> "old"));

                writer.evict(evicted);

                softly.assertThat(keys.stream().filter(key -> reader.get(key) == null))
                        .containsExactly(evicted);
            }
        }

        softly.assertAll();
    }

    @Test
    void unknown_classes_spare_simple_keys_and_other_prefixes() {
        var reader = start(LOCAL.withKeyPrefix("shop"));
        reader.get(7L, () -> "kept");
        reader.get(Color.RED, () -> "kept");

        start(LOCAL.withKeyPrefix("blog")).evict(new Shirt(1, null));
        assertThat(reader.get(Color.RED)).isNotNull();

        start(LOCAL.withKeyPrefix("shop")).evict(new Shirt(1, null));
        assertThat(reader.get(Color.RED)).isNull();
        assertThat(reader.get(7L)).isNotNull();
    }

    @Test
    void an_instance_keeps_its_puts_of_keys_with_their_own_equals() {
        var cache = start(LOCAL);

        cache.put(new Isbn("1-1"), "one");
        cache.put(new Isbn("2-2"), "two");
        cache.put(new Isbn("3-3"), "three");
        cache.put(new Isbn("22"), "second");
        cache.evict(new Isbn("33"));

        assertThat(Stream.of("1-1", "2-2", "3-3").map(text -> cache.get(new Isbn(text), String.class)))
                .containsExactly("one", "second", null);
    }

    @Test
    void a_transaction_keeps_its_put_of_a_record_while_other_keys_change() {
        var cache = start(LOCAL);
        cache.get(7L);

        inTransaction(() -> {
            cache.put(new Shirt(1, null), "small");
            CompletableFuture.runAsync(() -> cache.evict(new Shirt(2, null))).join();
        });

        assertThat(cache.get(new Shirt(1, null), String.class)).isEqualTo("small");
    }

    @Test
    void a_transaction_keeps_its_put_of_a_key_with_its_own_equals() {
        var cache = start(LOCAL);
        cache.get(7L);

        inTransaction(() -> cache.put(new Isbn("978-3"), "Emma"));

        assertThat(cache.get(new Isbn("9783"), String.class)).isEqualTo("Emma");
    }

    private void assertChangesReach(Cache writer, Object changed, List<Cache> readers, Object key) {
        var changes = Map.<String, BiConsumer<Cache, Object>>of(
                "evict", Cache::evict, "put", (cache, each) -> cache.put(each, "new"));
        changes.forEach((name, change) -> {
            readers.get(0).clear();
            for (var reader : readers) {
                reader.get(key, () -> "old");
                assertThat(reader.get(key, String.class)).as("%s", key).isEqualTo("old");
            }

            change.accept(writer, changed);

            readers.forEach(reader -> softly.assertThat(reader.get(key, String.class))
                    .as("%s after %s of %s", key, name, changed)
                    .isNotEqualTo("old"));
        });
    }

    private static void inTransaction(Runnable work) {
        new TransactionTemplate(new EmptyTransactions()).executeWithoutResult(status -> work.run());
    }

    private Cache start(CacheSettings settings) {
        return start(settings, getClass().getClassLoader());
    }

    private Cache start(CacheSettings settings, ClassLoader loader) {
        var properties = new Properties();
        properties.setProperty("concord.client.timeout-millis", "60000");
        properties.setProperty("concord.client.serial-filter", "io.concord.spring.**");
        var manager = ConcordCacheManager.builder(null, properties)
                .cacheDefaults(settings)
                .classLoader(loader)
                .build();
        managers.add(manager);
        return Objects.requireNonNull(manager.getCache("books"));
    }

    private static String record(String components, String arguments) {
        return "record #(%s) implements java.io.Serializable { static Object KEY = new #(%s); }"
                .formatted(components, arguments);
    }

    private static String bean(String members) {
        return """
                class # implements java.io.Serializable {
                    static Object KEY = new #();
                    %s
                    public boolean equals(Object other) { return other instanceof # key && id == key.id; }
                    public int hashCode() { return (int) id; }
                }""".formatted(members);
    }

    private URLClassLoader compile(Path directory, int release) throws IOException {
        var source = new StringBuilder("package shop;");
        for (int i = 0; i < CHANGED_CLASSES.size(); i++) {
            source.append(CHANGED_CLASSES.get(i).get(release).replace("#", "Key" + i));
        }
        var file = Files.writeString(Files.createDirectories(directory).resolve("Keys.java"), source);
        var arguments = new String[] {"-proc:none", "-cp", "" + directory, "-d", "" + directory, "" + file};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        return new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
    }

    private static Object key(ClassLoader release, int number) throws ReflectiveOperationException {
        var field = release.loadClass("shop.Key" + number).getDeclaredField("KEY");
        field.setAccessible(true);
        return field.get(null);
    }
}
