package io.concord.cache.adapter.sql;

import static io.concord.cache.adapter.sql.Words.token;

import io.concord.cache.adapter.sql.Lexer.Kind;
import io.concord.cache.adapter.sql.Lexer.Token;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tables that an SQL text can read or write, for a caller that knows neither the catalog nor the settings of the database. It
 * summarizes {@link Words}. The SQL is read in each mode of its {@link Syntax}, and a table counts if any mode finds it. A needless
 * table only costs hits.
 *
 * @param tables the {@linkplain #simpleName simple names} that can be tables
 * @param targets the name after each verb such as {@code update}. Unlike {@link Words#targets}, they omit joined tables
 * @param isWrite whether the statement is no plain query
 * @param mayDelete false if the statement only inserts or updates
 */
public record SqlText(Set<String> tables, Set<String> targets, boolean isWrite, boolean mayDelete) {
    private static final Pattern QUOTE = Pattern.compile("[\"`\\[\\]]");
    private static final Pattern HIBERNATE_ALIAS = Pattern.compile("[a-z]+\\d+_\\d+");
    private static final Set<String> QUERIES =
            Set.of("select", "with", "values", "table", "from", "show", "explain", "describe");
    private static final Set<String> VERBS = Set.of("insert", "update", "delete", "merge");
    private static final Set<String> BEFORE_NO_VERB = Set.of("for", "key", "keep", "as", ".", "@");
    private static final Set<String> AFTER_NO_VERB = Set.of("set", "join", "union");
    private static final Set<String> FILLERS = Set.of("into", "from", "only");

    public SqlText {
        tables = Set.copyOf(tables);
        targets = Set.copyOf(targets);
    }

    public static SqlText of(String sql, Syntax syntax) {
        var readings = readings(sql, syntax);
        // Only one mode decides about writes. A wrong one can take a string for a statement, and each call would empty
        // the caches.
        var tokens = readings.get(0);
        var targets = targets(tokens);
        boolean isWrite = !targets.isEmpty() || !isQuery(new Words(tokens));
        var tables = new HashSet<String>();
        for (var reading : readings) {
            // Unknown SQL can have a table anywhere, as in SQLite's "where id in pick".
            tables.addAll(isWrite || syntax == Syntax.UNKNOWN ? names(reading) : tablesOf(reading));
        }
        return new SqlText(
                tables, targets, isWrite, targets.isEmpty() || tokens.contains(new Token(Kind.WORD, "delete")));
    }

    /** Returns the simple names in a part of a statement, including columns and keywords. */
    public static Set<String> names(String clause, Syntax syntax) {
        return readings(clause, syntax).stream()
                .flatMap(tokens -> names(tokens).stream())
                .collect(Collectors.toSet());
    }

    private static Set<String> names(List<Token> tokens) {
        var names = new HashSet<String>();
        var aliases = aliases(tokens);
        for (int at = 0; at < tokens.size(); at++) {
            boolean isColumn = isDot(tokens, at - 1)
                    && aliases.contains(token(tokens, at - 2).plain());
            if (tokens.get(at).kind() != Kind.SYMBOL && !isColumn && !isDot(tokens, at + 1)) {
                names.add(simpleName(tokens.get(at).text()));
            }
        }
        return names;
    }

    /** Returns the name of a table or column in lower case, without quotes and schema. */
    public static String simpleName(String name) {
        var last = name.substring(name.lastIndexOf('.') + 1);
        return QUOTE.matcher(last).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Returns a copy whose {@link #tables} are among the known ones. */
    public SqlText limitedTo(Set<String> known) {
        return new SqlText(
                tables.stream().filter(known::contains).collect(Collectors.toSet()), targets, isWrite, mayDelete);
    }

    /** Returns the tokens for each mode in which all quotes and comments are closed. Without such a mode, any mode may be right. */
    private static List<List<Token>> readings(String sql, Syntax syntax) {
        var all = syntax.lexers().stream()
                .map(lexer -> lexer.tokens(sql))
                .distinct()
                .toList();
        var closed =
                all.stream().filter(tokens -> !tokens.contains(Token.OPEN_END)).toList();
        if (!closed.isEmpty()) {
            return closed;
        }
        return syntax == Syntax.UNKNOWN ? all : readings(sql, Syntax.UNKNOWN);
    }

    private static boolean isQuery(Words words) {
        return words.verbs.isEmpty()
                || (QUERIES.contains(words.verbs.get(0))
                        && words.procedures.isEmpty()
                        && !words.traits.contains(Words.Trait.WRITES_UNSEEN));
    }

    private static List<String> tablesOf(List<Token> tokens) {
        var aliases = aliases(tokens);
        return new Words(tokens)
                .tables.stream()
                        .filter(name -> !aliases.contains(name.qualifier()))
                        .map(name -> simpleName(name.text()))
                        .toList();
    }

    private static Set<String> targets(List<Token> tokens) {
        var targets = new HashSet<String>();
        for (int at = 0; at < tokens.size(); at++) {
            if (isVerb(tokens, at)) {
                int next = at + 1;
                while (FILLERS.contains(token(tokens, next).plain())
                        || isDot(tokens, next)
                        || isDot(tokens, next + 1)) {
                    next++;
                }
                targets.add(simpleName(token(tokens, next).text()));
            }
        }
        return targets;
    }

    /** Excludes {@code for update}, {@code keep update locks}, {@code do update set}, the hint {@code merge join} and the function {@code insert}. */
    private static boolean isVerb(List<Token> tokens, int at) {
        var next = token(tokens, at + 1);
        return VERBS.contains(tokens.get(at).plain())
                && !BEFORE_NO_VERB.contains(token(tokens, at - 1).plain())
                && next.kind() != Kind.SYMBOL
                && !AFTER_NO_VERB.contains(next.plain());
    }

    private static boolean isDot(List<Token> tokens, int at) {
        return token(tokens, at).plain().equals(".");
    }

    /** Returns Hibernate's aliases, such as {@code b1_0}. A schema can have such a name, too, but a dot always follows it. */
    private static Set<String> aliases(List<Token> tokens) {
        var aliases = new HashSet<String>();
        for (int at = 0; at < tokens.size(); at++) {
            if (!isDot(tokens, at + 1)
                    && HIBERNATE_ALIAS.matcher(tokens.get(at).plain()).matches()) {
                aliases.add(tokens.get(at).text());
            }
        }
        return aliases;
    }
}
