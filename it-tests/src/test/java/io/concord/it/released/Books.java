package io.concord.it.released;

import java.io.Serializable;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;

/**
 * The objects of an application whose caches were filled by a release. The stored bytes contain their class names and fields,
 * which must not change.
 */
final class Books {
    enum Shelf {
        NEW,
        OLD
    }

    record Isbn(String country, long number) {}

    record Book(String title, Shelf shelf, List<String> authors) implements Serializable {
        private static final long serialVersionUID = 1;
    }

    record Offer(Isbn isbn, Optional<Integer> price) {}

    private static final Book EMMA = new Book("Emma", Shelf.OLD, List.of("Austen"));

    private Books() {}

    /** Returns the entries that were stored through JCache. */
    static Map<Object, Object> entries() {
        var entries = new LinkedHashMap<Object, Object>();
        entries.put("record", EMMA);
        entries.put(Shelf.NEW, Shelf.OLD);
        entries.put(new Isbn("en", 7L), new ArrayList<>(List.of(EMMA, EMMA)));
        entries.put(List.of("list", 1), new String[] {"a", "b"});
        entries.put(Set.of("set"), new int[] {1, -1});
        entries.put(Map.of("map", 2), new HashMap<>(Map.of("a", EMMA)));
        entries.put(3, new TreeMap<>(Map.of("b", Set.of(1))));
        entries.put(4L, new EnumMap<>(Map.of(Shelf.NEW, 1.5)));
        entries.put("locale", Locale.CANADA_FRENCH);
        entries.put("uri", URI.create("https://books.example/emma"));
        return entries;
    }

    /** Returns the entries that were stored by Spring's annotations, whose keys are the arguments of a method. */
    static Map<Object, @Nullable Object> springEntries() {
        var entries = new LinkedHashMap<Object, @Nullable Object>();
        entries.put("one", EMMA);
        entries.put(new SimpleKey("two", 2), "both");
        entries.put(SimpleKey.EMPTY, "none");
        entries.put("null", null);
        entries.put("fields", new Offer(new Isbn("en", 7L), Optional.of(12)));
        entries.put(new SimpleKey(List.of("en", "de"), new Isbn("en", 7L)), "arguments");
        entries.put("long".repeat(300), "digest");
        return entries;
    }
}
