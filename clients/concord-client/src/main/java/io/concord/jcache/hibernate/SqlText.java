package io.concord.jcache.hibernate;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The words of an SQL statement, which show the tables that it can read or change. Matching words needs no knowledge of the dialect.
 * It can find too many tables, which only costs hits.
 *
 * @param names all {@linkplain #simpleName simple names}, without the columns of Hibernate's aliases
 * @param targets the tables that follow a verb such as {@code update}
 * @param isWrite whether the statement is no plain query
 * @param mayDelete false if the statement only inserts or updates
 */
record SqlText(Set<String> names, Set<String> targets, boolean isWrite, boolean mayDelete) {
    private static final String PART = "(?:[\\p{L}_#@][\\p{L}\\p{N}_$#@]*+|\"[^\"]*+\"|`[^`]*+`|\\[[^\\]]*+])";
    private static final Pattern TOKEN =
            Pattern.compile("--[^\\n]*+|/\\*.*?\\*/|'[^']*+'|(" + PART + "(?:\\." + PART + ")*+|\\()", Pattern.DOTALL);
    private static final Pattern ALIASED = Pattern.compile("[a-z]+\\d+_\\d+\\..*");
    private static final Pattern QUOTE = Pattern.compile("[\"`\\[\\]]");
    private static final Set<String> QUERIES =
            Set.of("select", "with", "values", "table", "from", "show", "explain", "describe", "(");
    private static final Set<String> VERBS = Set.of("insert", "update", "delete", "merge");
    private static final Set<String> LOCKING = Set.of("for", "key");
    private static final Set<String> FILLERS = Set.of("into", "from", "only");

    static SqlText of(String sql) {
        var words = new ArrayList<String>();
        var names = new HashSet<String>();
        for (var token = TOKEN.matcher(sql.toLowerCase(Locale.ROOT)); token.find(); ) {
            var word = token.group(1);
            if (word != null && !ALIASED.matcher(word).matches()) {
                words.add(word);
                names.add(simpleName(word));
            }
        }
        var targets = new HashSet<String>();
        for (int i = 0; i < words.size() - 1; i++) {
            if (isVerb(words, i)) {
                int next = i + 1;
                while (next < words.size() - 1 && FILLERS.contains(words.get(next))) {
                    next++;
                }
                targets.add(simpleName(words.get(next)));
            }
        }
        // In "on conflict do update set", the table was named before.
        targets.remove("set");
        boolean isWrite = !targets.isEmpty() || (!words.isEmpty() && !QUERIES.contains(words.get(0)));
        return new SqlText(names, targets, isWrite, targets.isEmpty() || words.contains("delete"));
    }

    /** Excludes {@code for update}, and the function {@code insert} of MySQL and H2. */
    private static boolean isVerb(List<String> words, int position) {
        return VERBS.contains(words.get(position))
                && (position == 0 || !LOCKING.contains(words.get(position - 1)))
                && !words.get(position + 1).equals("(");
    }

    /** Returns the name of a table or column in lower case, without quotes and schema. */
    static String simpleName(String name) {
        var last = name.substring(name.lastIndexOf('.') + 1);
        return QUOTE.matcher(last).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
