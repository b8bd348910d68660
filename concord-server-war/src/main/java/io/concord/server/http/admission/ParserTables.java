package io.concord.server.http.admission;

import jakarta.servlet.ServletContext;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the memory of Open Liberty's HTTP parser. The parser stores unknown versions, methods, header names and similar words in
 * tables, and never removes them. So a caller without a token could fill the heap before any filter sees a request. A single
 * request with a large version number is enough, because that number becomes the length of an array.
 *
 * <p>There is no setting for that. A new word joins the list {@code allKeys} before it joins the table, so this class replaces that
 * list by reflection, with the names of the fields in 26.0.0.5. {@code HttpVersionsIT} and {@code BadRequestsIT} fail if another
 * version has other names.
 */
final class ParserTables {
    private static final System.Logger LOG = System.getLogger(ParserTables.class.getName());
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

    private ParserTables() {}

    /**
     * Limits the tables for the whole server. A second call changes nothing. Only the shipped server gets this change.
     *
     * @param context of any application, by which the container's classes are found
     */
    static void limit(ServletContext context) {
        try {
            var container = context.getClass()
                    .getClassLoader()
                    .loadClass("com.ibm.ws.webcontainer.webapp.WebApp")
                    .getClassLoader();
            var versions = container.loadClass(PACKAGE + "VersionValues");
            limitVersions(versions);
            var name = field(versions.getClassLoader().loadClass("com.ibm.wsspi.genericbnf.GenericKeys"), "name");
            for (var table : TABLES_OF_WORDS) {
                guard(container.loadClass(PACKAGE + table), (word, size) -> {
                    var fits = size < WORDS_MAX && name.get(word).toString().length() <= WORD_LENGTH_MAX;
                    if (!fits) {
                        // The request goes on. If it failed, a full table would lock out callers with a harmless word.
                        name.set(word, IGNORED_WORD);
                    }
                    return fits;
                });
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "the parser of this Open Liberty version cannot be limited, so that malformed requests can fill the"
                            + " heap: put a proxy in front that refuses them",
                    e);
        }
    }

    /** Leaves HTTP/1.0 and HTTP/1.1. Open Liberty would repeat any other version in its answer. */
    private static void limitVersions(Class<?> versions) throws ReflectiveOperationException {
        guard(versions, (version, size) -> {
            // Open Liberty answers this exception with 505.
            throw new IllegalArgumentException("unknown version of HTTP");
        });
        var table = field(versions, "myMatcher").get(null);
        var byMajor = (Object[]) field(table.getClass(), "list").get(table);
        for (var major = 0; major < byMajor.length; major++) {
            if (major != 1) {
                byMajor[major] = null;
            }
        }
    }

    private static void guard(Class<?> table, Rule rule) throws ReflectiveOperationException {
        var all = field(table, "allKeys");
        // Open Liberty holds this lock while it adds a word.
        synchronized (table) {
            if (all.get(null) instanceof ArrayList<?> words) {
                setConstant(all, new GuardedList(words, rule));
            }
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        var field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Sets a static final field, which {@link Field#set} refuses. */
    private static void setConstant(Field constant, Object value) throws ReflectiveOperationException {
        var type = ClassLoader.getPlatformClassLoader().loadClass("sun.misc.Unsafe");
        var unsafe = field(type, "theUnsafe").get(null);
        var base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, constant);
        var offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, constant);
        type.getMethod("putObjectVolatile", Object.class, long.class, Object.class)
                .invoke(unsafe, base, offset, value);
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
