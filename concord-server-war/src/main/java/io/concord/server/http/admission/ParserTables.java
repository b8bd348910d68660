package io.concord.server.http.admission;

import static io.concord.server.http.admission.LibertyClasses.field;

import java.lang.reflect.Field;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Limits the memory of Open Liberty's HTTP parser. The parser stores unknown versions, methods, header names and similar words in
 * tables, and never removes them. So a caller without a token could fill the heap before any filter sees a request. A single
 * request with a large version number is enough, because that number becomes the length of an array.
 *
 * <p>There is no setting for that. A new word joins the list {@code allKeys} before it joins the table, so this class replaces that
 * list by reflection. {@code HttpVersionsIT} and {@code BadRequestsIT} check the effect.
 */
final class ParserTables {
    private static final String PACKAGE = "com.ibm.wsspi.http.channel.values.";
    private static final List<String> TABLES_OF_WORDS = List.of(
            "MethodValues",
            "SchemeValues",
            "HttpHeaderKeys",
            "ConnectionValues",
            "ExpectValues",
            "ContentEncodingValues",
            "TransferEncodingValues");
    private static final int WORDS_MAX = 1024;
    private static final int WORD_LENGTH_MAX = 256;

    /** The tables ignore a word that does not begin with a character of Latin-1. */
    private static final String IGNORED_WORD = "\ufffd";

    private interface Rule {
        /** Returns whether the table takes a new word, when it has {@code size} words already. */
        boolean takes(Object word, int size) throws ReflectiveOperationException;
    }

    private interface Change {
        void apply() throws ReflectiveOperationException;
    }

    private ParserTables() {}

    /** Limits the tables for the whole server. It finds the fields of all tables before it changes the first one. */
    static void limit(LibertyClasses classes) throws ReflectiveOperationException {
        var versions = classes.named(PACKAGE + "VersionValues");
        var changes = new ArrayList<Change>();
        changes.add(guard(versions, (version, size) -> {
            // Open Liberty answers this exception with 505.
            throw new IllegalArgumentException("unknown version of HTTP");
        }));
        changes.add(removeOtherVersions(versions));
        for (var tableName : TABLES_OF_WORDS) {
            var table = classes.named(PACKAGE + tableName);
            var name = field(table, "name", String.class);
            changes.add(guard(table, (word, size) -> {
                var fits = size < WORDS_MAX && name.get(word).toString().length() <= WORD_LENGTH_MAX;
                if (!fits) {
                    // The request goes on. If it failed, a full table would lock out callers with a harmless word.
                    name.set(word, IGNORED_WORD);
                }
                return fits;
            }));
        }
        for (var change : changes) {
            change.apply();
        }
    }

    /** Leaves HTTP/1.0 and HTTP/1.1. Open Liberty would repeat any other version in its answer. */
    private static Change removeOtherVersions(Class<?> versions) throws ReflectiveOperationException {
        var table = field(versions, "myMatcher", Object.class).get(null);
        var byMajor = (Object[]) field(table.getClass(), "list", Object[].class).get(table);
        if (byMajor.length < 2 || byMajor[1] == null) {
            throw new IllegalStateException("the table of versions has no row for HTTP/1");
        }
        return () -> Arrays.setAll(byMajor, major -> major == 1 ? byMajor[major] : null);
    }

    private static Change guard(Class<?> table, Rule rule) throws ReflectiveOperationException {
        var all = field(table, "allKeys", List.class);
        var type = all.get(null).getClass();
        // The gate and the WAR have separate copies of GuardedList.
        var isKnown = type == ArrayList.class || type.getName().equals(GuardedList.class.getName());
        if (all.getType() != List.class || !isKnown) {
            throw new IllegalStateException(all + " holds a " + type.getName() + ", and cannot be replaced");
        }
        // Field.set refuses a static final field.
        var access = ClassLoader.getPlatformClassLoader().loadClass("sun.misc.Unsafe");
        var unsafe = field(access, "theUnsafe", access).get(null);
        var base = access.getMethod("staticFieldBase", Field.class).invoke(unsafe, all);
        var offset = access.getMethod("staticFieldOffset", Field.class).invoke(unsafe, all);
        var put = access.getMethod("putObjectVolatile", Object.class, long.class, Object.class);
        return () -> {
            // Open Liberty holds this lock while it adds a word.
            synchronized (table) {
                if (all.get(null) instanceof ArrayList<?> words) {
                    put.invoke(unsafe, base, offset, new GuardedList(words, rule));
                }
            }
        };
    }

    private static final class GuardedList extends AbstractList<Object> {
        private final List<Object> words;
        private final Rule rule;

        GuardedList(List<?> words, Rule rule) {
            this.words = new ArrayList<>(words);
            this.rule = rule;
        }

        @Override
        public boolean add(Object word) {
            try {
                return rule.takes(word, size()) && words.add(word);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public Object get(int index) {
            return words.get(index);
        }

        @Override
        public int size() {
            return words.size();
        }
    }
}
