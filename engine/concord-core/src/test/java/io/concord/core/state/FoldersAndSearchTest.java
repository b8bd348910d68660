package io.concord.core.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Seeds;
import io.concord.core.model.Author;
import io.concord.core.model.CodePointOrder;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Lifetime;
import io.concord.core.model.TextMatcher;
import io.concord.core.model.Value;
import io.concord.core.state.RangePage.Folder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Folders and search, compared with naive implementations, and their limits of work. */
class FoldersAndSearchTest {
    private static final Value EMPTY = value("");

    /** Includes both cases of a letter outside the BMP, the ends of the BMP, and the greatest code point. */
    private static final int[] ALPHABET = {
        'a', 'a', 'A', 'b', '/', '/', ':', 0, 0xe4, 0xc4, 0xffff, 0x10400, 0x10428, Character.MAX_CODE_POINT
    };

    @Test
    @Tag("random")
    void the_pages_of_folders_agree_with_grouping_all_keys() {
        Seeds.all().forEach(seed -> {
            var random = new Random(seed);
            var store = randomStore(random);
            for (int round = 0; round < 20; round++) {
                var keys = randomRange(random);
                var separator = text(random, 1, 2);
                int limit = 1 + random.nextInt(40);
                var folders = new Folders(keys.prefix(), separator);

                var listed = new ArrayList<String>();
                for (var page : pages(store, keys, random, rest -> folders.page(rest, limit, 60))) {
                    var level = new TreeMap<String, String>(CodePointOrder::compare);
                    page.entries().forEach(entry -> level.put(entry.key().text(), "entry=1"));
                    page.folders().forEach(folder -> level.put(folder.prefix(), "folder=" + folder.count()));
                    assertThat(level.size()).isLessThanOrEqualTo(limit);
                    level.forEach((name, content) -> listed.add(name + " " + content));
                }

                assertThat(listed).as("seed %d", seed).isEqualTo(naiveLevel(store, keys, separator));
            }
        });
    }

    @Test
    @Tag("random")
    void the_pages_of_a_search_agree_with_comparing_at_every_position() {
        Seeds.all().forEach(seed -> {
            var random = new Random(seed);
            var store = randomStore(random);
            for (int round = 0; round < 20; round++) {
                var keys = randomRange(random);
                var text = text(random, 1, 4);
                int limit = 1 + random.nextInt(40);

                var found = pages(store, keys, random, rest -> new Search(text).page(rest, limit)).stream()
                        .flatMap(page -> page.entries().stream())
                        .toList();

                var expected = inRange(store, keys).stream()
                        .filter(entry -> naiveContains(entry.key().text(), text)
                                || naiveContains(new String(entry.value().toByteArray(), UTF_8), text))
                        .toList();
                assertThat(found).as("seed %d", seed).isEqualTo(expected);
            }
        });
    }

    @Test
    void a_text_that_overlaps_itself_is_found() {
        for (int wanted = 2; wanted < 128; wanted++) {
            var text = Integer.toBinaryString(wanted).substring(1);
            var matcher = new TextMatcher(text);
            for (int bits = 1024; bits < 2048; bits++) {
                var other = Integer.toBinaryString(bits);
                assertThat(matcher.isIn(other)).as("%s in %s", text, other).isEqualTo(other.contains(text));
            }
        }
    }

    @Test
    void a_text_is_found_across_chunks_and_between_binary_bytes() {
        var matcher = new TextMatcher("x" + Character.toString(0x10400) + "y");
        for (int before = 4090; before < 4100; before++) {
            var bytes = ("-".repeat(before) + "X" + Character.toString(0x10428) + "Y-").getBytes(UTF_8);
            bytes[before - 1] = (byte) 0xe2;
            bytes[bytes.length - 1] = (byte) 0xf0;

            assertThat(matcher.isIn(Value.of(bytes, "a/b").asByteBuffer())).isTrue();
            assertThat(new TextMatcher("z").isIn(Value.of(bytes, "a/b").asByteBuffer()))
                    .isFalse();
        }
    }

    @Test
    void a_folder_of_a_million_entries_is_counted_with_a_few_comparisons() {
        var entries = new ArrayList<Entry>();
        IntStream.range(1_000_000, 2_000_000).forEach(number -> entries.add(entry("sessions/" + number, EMPTY)));
        entries.add(entry("users", EMPTY));
        var comparisons = new AtomicInteger();
        var folders = new Folders("", "/", (key, folder) -> {
            comparisons.incrementAndGet();
            return key.startsWith(folder);
        });

        var page = folders.page(range(entries), 10, Long.MAX_VALUE);

        assertThat(page.folders()).containsExactly(new Folder("sessions/", 1_000_000));
        assertThat(page.entries()).containsExactly(entry("users", EMPTY));
        assertThat(comparisons.get()).isBetween(1, 40);
    }

    @Test
    void the_next_page_begins_with_the_name_of_a_folder_and_not_with_its_first_key() {
        var range = range(List.of(entry("a", value("12345")), entry("b/x", EMPTY)));

        var page = new Folders("", "/").page(range, 10, 5);

        assertThat(page.rest()).contains(new RangePage.Rest(new Key("a"), "b/"));
    }

    @Test
    void a_search_examines_a_limited_number_of_entries_and_bytes() {
        var megabyte = value("a".repeat(1024 * 1024));

        var ofMany = new Search("b").page(numbered(Search.ENTRIES_MAX + 1, EMPTY), 10);
        var ofLarge = new Search("a".repeat(1000) + "b").page(numbered(9, megabyte), 10);

        assertThat(ofMany.covered()).isEqualTo(Search.ENTRIES_MAX);
        assertThat(ofLarge.covered()).isEqualTo(4);
        assertThat(List.of(ofMany, ofLarge))
                .allMatch(page -> page.entries().isEmpty() && page.rest().isPresent());
    }

    /** Reads all pages. Each one continues in one of the two ways that a caller has. */
    private static List<RangePage> pages(
            PersistentMap<Key, Entry> store, KeyRange keys, Random random, Function<EntryRange, RangePage> read) {
        var all = EntryRange.of(store, keys);
        var page = read.apply(all);
        var pages = new ArrayList<>(List.of(page));
        while (page.rest().isPresent()) {
            var rest = page.rest().get();
            page = read.apply(
                    random.nextBoolean()
                            ? all.after(rest.last())
                            : EntryRange.of(store, new KeyRange(keys.prefix(), new Key(rest.next()), keys.to())));
            assertThat(page.covered()).isPositive();
            pages.add(page);
        }
        assertThat(pages.stream().mapToLong(RangePage::covered).sum()).isEqualTo(all.count());
        return pages;
    }

    private static List<String> naiveLevel(PersistentMap<Key, Entry> store, KeyRange keys, String separator) {
        var counts = new TreeMap<String, Integer>(CodePointOrder::compare);
        int begin = keys.prefix().length();
        for (var entry : inRange(store, keys)) {
            var key = entry.key().text();
            int end = begin;
            while (end < key.length() && !key.substring(begin, end).endsWith(separator)) {
                end++;
            }
            counts.merge(key.substring(0, end), 1, Integer::sum);
        }
        return counts.entrySet().stream()
                .map(each -> each.getKey()
                        + (each.getKey().substring(begin).endsWith(separator) ? " folder=" : " entry=")
                        + each.getValue())
                .toList();
    }

    private static boolean naiveContains(String whole, String part) {
        return IntStream.range(0, whole.length()).anyMatch(at -> whole.regionMatches(true, at, part, 0, part.length()));
    }

    private static List<Entry> inRange(PersistentMap<Key, Entry> store, KeyRange keys) {
        var entries = new ArrayList<Entry>();
        store.forEach(each -> entries.add(each.getValue()));
        return entries.stream().filter(entry -> keys.contains(entry.key())).toList();
    }

    private static PersistentMap<Key, Entry> randomStore(Random random) {
        var store = PersistentMap.<Key, Entry>empty();
        for (int left = random.nextInt(1200); left > 0; left--) {
            var entry = entry(text(random, 1, 5), value(text(random, 0, 8)));
            store = store.put(entry.key(), entry);
        }
        return store;
    }

    private static KeyRange randomRange(Random random) {
        return new KeyRange(
                text(random, 0, 2),
                random.nextInt(4) == 0 ? new Key(text(random, 1, 3)) : null,
                random.nextInt(4) == 0 ? new Key(text(random, 1, 3)) : null);
    }

    private static String text(Random random, int lengthMin, int lengthMax) {
        return random.ints(random.nextInt(lengthMin, lengthMax + 1), 0, ALPHABET.length)
                .mapToObj(at -> Character.toString(ALPHABET[at]))
                .collect(Collectors.joining());
    }

    private static EntryRange numbered(int count, Value value) {
        return range(IntStream.range(0, count)
                .mapToObj(at -> entry("k" + (100_000 + at), value))
                .toList());
    }

    private static EntryRange range(List<Entry> ascending) {
        return new EntryRange(PersistentMap.ofAscending(ascending, Entry::key));
    }

    private static Entry entry(String key, Value value) {
        return new Entry(new Key(key), value, 1, 1, 1, Author.CONCORD, 0, Lifetime.FOREVER);
    }

    private static Value value(String text) {
        return Value.of(text.getBytes(UTF_8), "text/plain");
    }
}
