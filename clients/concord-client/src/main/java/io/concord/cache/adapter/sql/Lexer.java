package io.concord.cache.adapter.sql;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Splits SQL into words and symbols. It drops comments, and turns each string into a single symbol.
 *
 * @param nameLengthMax the database cuts longer names
 */
public record Lexer(Set<Rule> rules, int nameLengthMax) {
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("[$](?:[\\p{L}_][\\p{L}\\p{N}_]*+)?[$]");
    private static final Pattern Q_QUOTE = Pattern.compile("(?i)n?q'(\\S)");
    private static final Pattern CODE_COMMENT = Pattern.compile("/[*]M?!\\d*+");

    /** The number in {@code select 1from book}. Other words can begin with a digit in MySQL. */
    private static final Pattern NUMBER_BEFORE_FROM =
            Pattern.compile("(?i)\\d++(?:e\\d++)?[df]?(?=from(?![\\p{L}\\p{N}_$]))");

    /** PostgreSQL reads such a string as the present time, also with a time of day or in a range. */
    private static final Pattern RELATIVE_TIME = Pattern.compile("(?i)(?:e?'|[$]\\w*+[$])[-\\s\\d:.,+\\[({\"]*+"
            + "(?:infinity\\W++)?(?:now|today|tomorrow|yesterday)\\s*+(?:[-'$\\d,+\\])}\"]|allballs|utc|gmt|z|\\w++/)");

    private static final Pattern NAME_PART = Pattern.compile("\"(?:[^\"]|\"\")++\"|`(?:[^`]|``)++`|[^.\\s][^.]*+");

    /** The end of a quote or comment that is never closed. */
    private static final int UNCLOSED = Integer.MAX_VALUE;

    /** A form that only some databases have. */
    public enum Rule {
        /** {@code 'it\'s'} */
        BACKSLASHES,
        /** {@code E'it\'s'} */
        E_STRINGS,
        /** {@code q'[it's]'} */
        Q_STRINGS,
        /** {@code $tag$it's$tag$} */
        DOLLAR_QUOTES,
        /** {@code """it's"""}, also with single quotes. */
        TRIPLE_QUOTES,
        /** {@code [Order Details]}. Without this rule, brackets belong to arrays and can contain a query. */
        BRACKET_NAMES,
        /** {@code #books} and {@code book@link} are single names. */
        SIGNS_IN_NAMES,
        NESTED_COMMENTS,
        /** A line comment can begin with {@code #}. */
        HASH_COMMENTS,
        /** A line comment can begin with {@code //}. */
        SLASH_COMMENTS,
        /** Braces enclose a comment, as in Informix. */
        BRACE_COMMENTS,
        /** A space must follow {@code --}, only a line feed ends a line, and a block that begins with {@code !} is code. */
        MYSQL_COMMENTS
    }

    enum Kind {
        WORD,
        QUOTED,
        SYMBOL
    }

    /** @param text in lower case, without quotes */
    record Token(Kind kind, String text) {
        static final Token NONE = new Token(Kind.SYMBOL, "");

        /** The last token of a text that ends within a quote or comment. */
        static final Token OPEN_END = new Token(Kind.SYMBOL, "...");

        static final Token STRING = new Token(Kind.SYMBOL, "'");

        /** A string such as {@code 'now'} or {@code 'today'}. */
        static final Token NOW = new Token(Kind.SYMBOL, "'now'");

        /** Returns the text of a symbol or of an unquoted word. */
        String plain() {
            return kind == Kind.QUOTED ? "\"" : text;
        }
    }

    public Lexer {
        rules = Set.copyOf(rules);
    }

    Lexer with(Rule rule) {
        var more = new HashSet<>(rules);
        more.add(rule);
        return new Lexer(more, nameLengthMax);
    }

    public Lexer without(Rule rule) {
        var fewer = new HashSet<>(rules);
        fewer.remove(rule);
        return new Lexer(fewer, nameLengthMax);
    }

    private boolean has(Rule rule) {
        return rules.contains(rule);
    }

    /** Returns the form in which names are compared. Two tables that differ only in case count as one. */
    public String name(String given) {
        return given.substring(0, Math.min(given.length(), nameLengthMax)).toLowerCase(Locale.ROOT);
    }

    /** Like {@link #name}, but first drops the schema and the quotes. */
    public String simpleName(String table) {
        return qualifiedName(table).text();
    }

    /** Splits a name such as {@code shop."Role"}. Quotes are needed only around a part with a dot. */
    public Words.Name qualifiedName(String table) {
        var name = new Words.Name("", "");
        for (var parts = NAME_PART.matcher(table); parts.find(); ) {
            var part = parts.group().strip();
            boolean isQuoted = part.startsWith("\"") || part.startsWith("`");
            name = new Words.Name(name.text(), isQuoted ? tokens(part).get(0).text() : name(part));
        }
        return name;
    }

    List<Token> tokens(String sql) {
        var tokens = new ArrayList<Token>();
        int at = 0;
        while (at < sql.length()) {
            int afterComment = afterComment(sql, at);
            at = afterComment > at ? afterComment : add(sql, at, tokens);
        }
        if (at == UNCLOSED) {
            tokens.add(Token.OPEN_END);
        }
        return tokens;
    }

    private int afterComment(String sql, int at) {
        char first = sql.charAt(at);
        if (Character.isWhitespace(first) || Character.isSpaceChar(first)) {
            return at + 1;
        }
        if (first == '{' && has(Rule.BRACE_COMMENTS)) {
            return after("}", sql, at);
        }
        boolean isMysql = has(Rule.MYSQL_COMMENTS);
        boolean isDashes =
                sql.startsWith("--", at) && (!isMysql || at + 2 == sql.length() || sql.charAt(at + 2) <= ' ');
        if (isDashes
                || (first == '#' && has(Rule.HASH_COMMENTS))
                || (sql.startsWith("//", at) && has(Rule.SLASH_COMMENTS))) {
            int end = at;
            while (end < sql.length() && sql.charAt(end) != '\n' && (isMysql || sql.charAt(end) != '\r')) {
                end++;
            }
            return end;
        }
        if (!sql.startsWith("/*", at)) {
            return at;
        }
        var code = CODE_COMMENT.matcher(sql).region(at, sql.length());
        return isMysql && code.lookingAt() ? code.end() : afterBlock(sql, at + 2);
    }

    private int afterBlock(String sql, int from) {
        int at = from;
        int depth = 1;
        while (depth > 0 && at < sql.length()) {
            int change = sql.startsWith("*/", at) ? -1 : sql.startsWith("/*", at) && has(Rule.NESTED_COMMENTS) ? 1 : 0;
            depth += change;
            at += change == 0 ? 1 : 2;
        }
        return depth == 0 ? at : UNCLOSED;
    }

    /** Adds the token at a position, and returns its end. */
    private int add(String sql, int at, List<Token> tokens) {
        int end = afterString(sql, at);
        if (end > at) {
            tokens.add(
                    RELATIVE_TIME
                                    .matcher(sql)
                                    .region(at, Math.min(end, sql.length()))
                                    .lookingAt()
                            ? Token.NOW
                            : Token.STRING);
            return end;
        }
        char first = sql.charAt(at);
        if (first == '"' || first == '`' || (first == '[' && has(Rule.BRACKET_NAMES))) {
            var quote = first == '[' ? "]" : String.valueOf(first);
            end = afterQuoted(sql, at + 1, quote, first == '"' && has(Rule.BACKSLASHES));
            var content = sql.substring(at + 1, Math.min(sql.length(), end - 1));
            tokens.add(new Token(Kind.QUOTED, name(content.replace(quote + quote, quote))));
            return end;
        }
        end = afterWord(sql, at);
        tokens.add(
                end > at
                        ? new Token(Kind.WORD, name(sql.substring(at, end)))
                        : new Token(Kind.SYMBOL, String.valueOf(first)));
        return Math.max(end, at + 1);
    }

    private int afterWord(String sql, int at) {
        if (Character.isDigit(sql.charAt(at))) {
            var number = NUMBER_BEFORE_FROM.matcher(sql).region(at, sql.length());
            if (number.lookingAt()) {
                return number.end();
            }
        }
        int end = at;
        while (end < sql.length() && isOfWord(sql.charAt(end))) {
            end++;
        }
        return end;
    }

    private boolean isOfWord(char character) {
        return switch (character) {
            case '_', '$' -> true;
            case '#', '@' -> has(Rule.SIGNS_IN_NAMES);
            default -> Character.isLetterOrDigit(character) || (character > 127 && !Character.isSpaceChar(character));
        };
    }

    /** Returns {@code at} if no string begins there. */
    private int afterString(String sql, int at) {
        char first = sql.charAt(at);
        if ((sql.startsWith("'''", at) || sql.startsWith("\"\"\"", at)) && has(Rule.TRIPLE_QUOTES)) {
            return afterQuoted(sql, at + 3, sql.substring(at, at + 3), true);
        }
        if (first == '\'') {
            return afterQuoted(sql, at + 1, "'", has(Rule.BACKSLASHES));
        }
        if (sql.regionMatches(true, at, "e'", 0, 2) && has(Rule.E_STRINGS)) {
            return afterQuoted(sql, at + 2, "'", true);
        }
        if (first == '$' && has(Rule.DOLLAR_QUOTES)) {
            var dollars = DOLLAR_QUOTE.matcher(sql).region(at, sql.length());
            return dollars.lookingAt() ? after(dollars.group(), sql, dollars.end()) : at;
        }
        return has(Rule.Q_STRINGS) ? afterQString(sql, at) : at;
    }

    private static int afterQString(String sql, int at) {
        var opening = Q_QUOTE.matcher(sql).region(at, sql.length());
        if (!opening.lookingAt()) {
            return at;
        }
        int pair = "[({<".indexOf(opening.group(1));
        var closing = pair < 0 ? opening.group(1) : "])}>".substring(pair, pair + 1);
        return after(closing + "'", sql, opening.end());
    }

    private static int after(String closing, String sql, int from) {
        int at = sql.indexOf(closing, from);
        return at < 0 ? UNCLOSED : at + closing.length();
    }

    private static int afterQuoted(String sql, int from, String quote, boolean backslashes) {
        for (int at = from; at < sql.length(); at++) {
            boolean isQuote = sql.startsWith(quote, at);
            if ((isQuote && sql.startsWith(quote, at + 1)) || (backslashes && sql.charAt(at) == '\\')) {
                at++;
            } else if (isQuote) {
                return at + quote.length();
            }
        }
        return UNCLOSED;
    }
}
