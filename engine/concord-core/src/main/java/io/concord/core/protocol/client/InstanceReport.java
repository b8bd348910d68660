package io.concord.core.protocol.client;

import io.concord.core.model.Namespace;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The news of an instance since its last report. The constructors cut long texts and lists, which bounds the members' memory.
 *
 * @param number rises with each report; a resent one keeps it, and counts once
 * @param caches idle ones may be missing
 */
public record InstanceReport(ClientInstance instance, long number, List<Cache> caches, List<Answer> answers) {
    public static final long INTERVAL_MILLIS = 5_000;

    /** An instance repeats even its idle caches this often. */
    public static final long REFRESH_MILLIS = 30_000;

    public static final int CACHES_MAX = 200;
    public static final int ANSWER_CHARACTERS_MAX = 64_000;

    private static final int SETTINGS_MAX = 8;
    private static final int TABLES_MAX = 20;

    public InstanceReport {
        caches = caches.stream().limit(CACHES_MAX).toList();
        answers = answers.stream().limit(CACHES_MAX).toList();
    }

    /** The kinds of keys that a local cache has had, see {@link io.concord.core.model.CacheKeys#COMPLEX_KEYS}. */
    public enum KeyKinds {
        /** The cache is not local, or its client is too old to know the special keys of an eviction. */
        UNKNOWN,
        SIMPLE,
        COMPLEX
    }

    /** One cache. Its problem is the last reason for needless misses, or empty. */
    public record Cache(
            Namespace namespace,
            String mode,
            List<Setting> settings,
            CacheCounts counts,
            long localEntries,
            String problem,
            boolean closed,
            List<Table> tables,
            KeyKinds keys) {
        public static final String LOCAL = "local";

        public Cache {
            mode = cut(mode, 20);
            settings = settings.stream().limit(SETTINGS_MAX).toList();
            localEntries = Math.max(0, Math.min(localEntries, Integer.MAX_VALUE));
            problem = cut(problem, 150);
            tables = tables.stream().sorted(Table.MOST_FIRST).limit(TABLES_MAX).toList();
        }

        public boolean isLocal() {
            return mode.equals(LOCAL);
        }

        public boolean isPrivate() {
            return settings.stream()
                    .anyMatch(one ->
                            one.name().equals(Setting.CONTENTS) && one.value().equals("private"));
        }

        /** Returns whether cached methods or Hibernate use the cache. They need all permissions in it. */
        public boolean hasResults() {
            return settings.stream().anyMatch(one -> one.name().equals(Setting.ON_UNAVAILABLE));
        }
    }

    /** A table that a cache follows, with the number of values that its changes have evicted since the start of the instance. */
    public record Table(String name, long evicted) {
        public static final Comparator<Table> MOST_FIRST =
                Comparator.comparingLong(Table::evicted).reversed().thenComparing(Table::name);

        public Table {
            name = cut(name, 64);
            evicted = Math.max(0, Math.min(evicted, Integer.MAX_VALUE));
        }
    }

    /** A setting as text for operators. */
    public record Setting(String name, String value, String origin) {
        public static final String APPLICATION = "application";
        public static final String DEFAULT = "default";
        public static final String CONTENTS = "contents";
        public static final String ON_UNAVAILABLE = "on-unavailable";

        public Setting {
            name = cut(name, 20);
            value = cut(value, 40);
            origin = cut(origin, 100);
        }
    }

    /** A member's question about local values. It reaches an instance in the response to a report. */
    public record Question(long id, List<Namespace> namespaces, String text) {}

    /** One cache's answer to a {@link Question}. */
    public record Answer(long question, Namespace namespace, String text) {
        public Answer {
            text = cut(text, ANSWER_CHARACTERS_MAX);
        }
    }

    /** Returns the parts about some namespaces. */
    public InstanceReport only(Predicate<Namespace> kept) {
        return new InstanceReport(
                instance,
                number,
                caches.stream().filter(cache -> kept.test(cache.namespace())).toList(),
                answers.stream().filter(answer -> kept.test(answer.namespace())).toList());
    }

    /** Also replaces lone surrogates, which no format takes. */
    static String cut(String text, int charactersMax) {
        var beginning = text.substring(0, Math.min(text.length(), charactersMax));
        return new String(beginning.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
