package io.concord.cache.adapter.sql;

import io.concord.cache.adapter.sql.Lexer.Token;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The words of some SQL that can name a table or a function, and the kinds of its statements. It is no parser: it leaves out only the
 * words at which no table can stand, and the caller compares the rest with its known tables. So it can find too many tables, but misses none.
 */
public final class Words {
    private static final Set<String> PLAIN = Set.of(
            "select", "from", "with", "values", "table", "insert", "update", "delete", "merge", "replace", "explain");
    private static final Set<String> NEUTRAL =
            Set.of("set", "reset", "savepoint", "release", "listen", "unlisten", "notify");
    private static final Set<String> UNSEEN_READS = Set.of("show", "describe", "desc", "declare", "fetch", "close");
    private static final Set<String> COMMITS =
            Set.of("commit", "end", "rollback", "abort", "lock", "unlock", "vacuum", "checkpoint", "discard");
    private static final Set<String> DEFINITIONS =
            Set.of("create", "alter", "drop", "rename", "do", "import", "runscript");
    private static final Set<String> AFTER_BEGIN = Set.of("", "work", "transaction", "isolation", "read");
    private static final Set<String> BEFORE_STATEMENT = Set.of("(", "{", "?", "=");
    private static final Set<String> BEFORE_NO_VERB = Set.of("for", "key", "do", "then", "on");
    private static final Set<String> BEFORE_TABLE = Set.of("into", "update", "from", "join", "truncate");
    private static final Set<String> CLOCKS = Set.of(
            "current_date",
            "current_time",
            "current_timestamp",
            "localtime",
            "localtimestamp",
            "utc_date",
            "utc_time",
            "utc_timestamp",
            "sysdate");
    private static final Set<String> AFTER_LOCKING_FOR = Set.of("update", "share", "no", "key");
    private static final Set<String> OPERATORS = Set.of("=", "<", ">", "!", "+", "-", "|");

    public final Set<Name> tables = new LinkedHashSet<>();
    public final Map<Name, Operation> targets = new HashMap<>();

    /** The words before a parenthesis, and those that stand for a function without one. */
    public final Set<Name> functions = new LinkedHashSet<>();

    /** The names after {@code CALL}. */
    public final Set<Name> procedures = new HashSet<>();

    public final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    public final Set<String> temporaryTables = new HashSet<>();

    /** The names after {@code USE}. */
    public final Set<String> usedDatabases = new HashSet<>();

    /** The first word of each statement. */
    final List<String> verbs = new ArrayList<>();

    /** A name with the schema or alias before it. The qualifier is empty if there is none. */
    public record Name(String qualifier, String text) {}

    public enum Trait {
        /** It may read any table. */
        READS_UNSEEN,
        /** It may write any table. */
        WRITES_UNSEEN,
        CHANGES_CATALOG,
        /** It may begin a transaction that JDBC does not know. */
        BEGINS,
        MAY_COMMIT,
        /** It locks rows or tables, as {@code for update} does. */
        LOCKS,
        /** It has a form that reads the clock on PostgreSQL: {@code 'now'}, {@code 'today'}, or {@code age} with one argument. */
        RELATIVE_TIME,
        /** It changes a setting of the session, which can be the search path. */
        SETS
    }

    /** The state within one pair of parentheses. */
    private static final class Level {
        /** Whether only expressions can follow, until the next keyword. */
        boolean inColumns;

        /** Not null while the next tables are written. */
        @Nullable Operation writes;

        /** Whether only one table is written, so that a parenthesis ends the target. */
        boolean isSingle;
    }

    public Words(String sql, Lexer lexer) {
        this(lexer.tokens(sql));
    }

    Words(List<Token> tokens) {
        statements(tokens).forEach(this::add);
    }

    /** Reads the body of a function, procedure, trigger or rule, in SQL, PL/pgSQL or the language of MariaDB. */
    public static Words ofBody(String body, Lexer lexer) {
        var words = new Words(List.of());
        var reader = new BodyReader(words, lexer.rules().contains(Lexer.Rule.MYSQL_COMMENTS));
        statements(lexer.tokens(body)).forEach(reader::read);
        return words;
    }

    private static List<List<Token>> statements(List<Token> tokens) {
        var statements = new ArrayList<List<Token>>();
        int from = 0;
        for (int at = 0; at <= tokens.size(); at++) {
            if (at == tokens.size() || tokens.get(at).plain().equals(";")) {
                statements.add(tokens.subList(from, at));
                from = at + 1;
            }
        }
        return statements;
    }

    void add(List<Token> statement) {
        var head = statement.stream()
                .map(Token::plain)
                .dropWhile(BEFORE_STATEMENT::contains)
                .limit(2)
                .toList();
        if (head.isEmpty()) {
            return;
        }
        var verb = head.get(0);
        verbs.add(verb);
        switch (verb) {
            case "lock" -> traits.add(Trait.LOCKS);
            case "set", "reset" -> traits.add(Trait.SETS);
            default -> {}
        }
        var second = head.size() > 1 ? head.get(1) : "";
        var plain = PLAIN.contains(verb)
                ? List.<String>of()
                : statement.stream().map(Token::plain).toList();
        if (verb.equals("start")
                || (verb.equals("begin") && AFTER_BEGIN.contains(second))
                || plain.contains("autocommit")) {
            traits.addAll(List.of(Trait.BEGINS, Trait.MAY_COMMIT));
        } else if (verb.equals("call")) {
            addCall(statement.subList(plain.indexOf("call") + 1, statement.size()));
        } else if (verb.equals("use")) {
            usedDatabases.add(token(statement, 1).text());
        } else if (verb.equals("analyze") || (verb.equals("truncate") && !plain.contains("cascade"))) {
            traits.add(Trait.MAY_COMMIT);
            scan(statement);
        } else if (COMMITS.contains(verb) && !second.equals("prepared")) {
            traits.add(Trait.MAY_COMMIT);
        } else if (PLAIN.contains(verb) || (NEUTRAL.contains(verb) && !second.equals("statement"))) {
            scan(statement);
        } else if (UNSEEN_READS.contains(verb)) {
            traits.add(Trait.READS_UNSEEN);
            scan(statement);
        } else {
            addUnknown(verb, statement, plain);
        }
    }

    private void addCall(List<Token> call) {
        int at = 0;
        while (token(call, at + 1).plain().equals(".")) {
            at += 2;
        }
        procedures.add(new Name(token(call, at - 2).text(), token(call, at).text()));
        traits.add(Trait.MAY_COMMIT);
        addExpression(call);
    }

    /** Adds the functions and subqueries of an expression. */
    void addExpression(List<Token> expression) {
        var query = new ArrayList<>(List.of(new Token(Lexer.Kind.WORD, "select")));
        query.addAll(expression);
        scan(query);
    }

    private void addUnknown(String verb, List<Token> statement, List<String> plain) {
        traits.addAll(List.of(Trait.READS_UNSEEN, Trait.WRITES_UNSEEN, Trait.MAY_COMMIT));
        if (DEFINITIONS.contains(verb)) {
            traits.add(Trait.CHANGES_CATALOG);
        }
        int table = plain.indexOf("table");
        if (verb.equals("create") && table > 0 && plain.get(table - 1).startsWith("temp")) {
            temporaryTables.add(token(
                            statement,
                            table + (token(statement, table + 1).plain().equals("if") ? 4 : 1))
                    .text());
        }
    }

    static Token token(List<Token> statement, int at) {
        return at >= 0 && at < statement.size() ? statement.get(at) : Token.NONE;
    }

    private void scan(List<Token> statement) {
        var around = new ArrayDeque<Level>();
        var level = new Level();
        for (int at = 0; at < statement.size(); at++) {
            var token = statement.get(at);
            addPhrase(statement, at);
            if (token.plain().equals("(")) {
                around.push(level);
                level = inside(level);
            } else if (token.plain().equals(")")) {
                level = around.isEmpty() ? level : around.pop();
            } else if (token.kind() != Lexer.Kind.SYMBOL) {
                var before = token(statement, at - 1).plain();
                // A number can end with a point, as in "select 100. from".
                if (token.plain().equals("from") || (!before.equals(".") && !before.equals("as"))) {
                    follow(statement, at, level);
                }
                addName(statement, at, level);
            }
        }
    }

    /** Notes the locks, clocks and sequences that no single word names. */
    private void addPhrase(List<Token> statement, int at) {
        var word = statement.get(at).plain();
        var after = token(statement, at + 1).plain();
        if ((word.equals("for") && AFTER_LOCKING_FOR.contains(after))
                || (word.equals("share") && after.equals("mode"))) {
            traits.add(Trait.LOCKS);
        } else if (word.equals(Token.NOW.text())
                || (word.equals("age") && after.equals("(") && hasOneArgument(statement, at + 2))) {
            traits.add(Trait.RELATIVE_TIME);
        } else if (word.equals("set_config")) {
            traits.add(Trait.SETS);
        } else if (word.equals("value")
                && after.equals("for")
                && token(statement, at - 1).plain().matches("next|current|previous")) {
            functions.add(new Name("", "nextval"));
        }
    }

    private static boolean hasOneArgument(List<Token> statement, int from) {
        int depth = 0;
        for (int at = from; at < statement.size() && depth >= 0; at++) {
            var word = statement.get(at).plain();
            if (depth == 0 && word.equals(",")) {
                return false;
            }
            depth += word.equals("(") ? 1 : word.equals(")") ? -1 : 0;
        }
        return true;
    }

    private static Level inside(Level outer) {
        outer.writes = outer.isSingle ? null : outer.writes;
        var inner = new Level();
        inner.inColumns = outer.inColumns;
        inner.writes = outer.writes;
        return inner;
    }

    /** Lets a keyword change the state. Only reserved words begin the columns, so no name can hide a table. */
    private void follow(List<Token> statement, int at, Level level) {
        var word = statement.get(at).plain();
        var before = token(statement, at - 1).plain();
        var operation = operation(word, before, token(statement, at + 1).plain());
        if (operation != null) {
            level.writes = operation;
            level.isSingle = !word.equals("update") && !word.equals("delete");
            level.inColumns = false;
            return;
        }
        boolean mayBeTable = BEFORE_TABLE.contains(before);
        switch (word) {
            case "from", "join", "straight_join", "into" -> level.inColumns = false;
            case "update" -> targets.replaceAll((table, known) -> Operation.max(known, Operation.UPDATE));
            case "select", "where", "having" -> {
                level.inColumns = true;
                level.writes = null;
            }
            case "set", "returning" -> {
                if (!mayBeTable && level.writes != null) {
                    level.inColumns = true;
                    level.writes = null;
                }
            }
            case "by" ->
                level.inColumns |= before.matches("order|group")
                        && !token(statement, at - 2).plain().equals("for");
            case "table", "values", "using", "with" -> {
                level.inColumns &= !word.equals("table");
                level.writes = level.isSingle && !mayBeTable ? null : level.writes;
            }
            default -> {}
        }
    }

    private static @Nullable Operation operation(String word, String before, String after) {
        if (BEFORE_NO_VERB.contains(before)) {
            return null;
        }
        return switch (word) {
            case "insert" -> after.equals("(") ? null : Operation.INSERT;
            case "update" -> Operation.UPDATE;
            case "delete" -> Operation.DELETE;
            case "merge" -> after.equals("into") ? Operation.DELETE : null;
            case "replace", "truncate" -> before.isEmpty() ? Operation.DELETE : null;
            default -> null;
        };
    }

    private void addName(List<Token> statement, int at, Level level) {
        var token = statement.get(at);
        var before = token(statement, at - 1).plain();
        var after = token(statement, at + 1).plain();
        var name = new Name(before.equals(".") ? token(statement, at - 2).text() : "", token.text());
        if ((after.equals("(") && !(level.isSingle && level.writes != null)) || CLOCKS.contains(token.plain())) {
            functions.add(name);
        }
        if (!level.inColumns
                && !after.equals(".")
                && !after.equals("by")
                && !before.equals("as")
                && !before.equals("@")
                && !OPERATORS.contains(before)
                && !OPERATORS.contains(after)) {
            tables.add(name);
            if (level.writes != null) {
                targets.merge(name, level.writes, Operation::max);
            }
        }
    }
}
