package io.concord.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Splits SQL into words and symbols. It drops comments, and turns each string into a single symbol.
 *
 * @param isMysql whether MySQL's comments apply. Otherwise those of PostgreSQL and H2 do, and their dollar quotes
 * @param hasBackslashes whether a backslash escapes a quote in every string
 * @param nameLengthMax the database cuts longer names
 */
record Lexer(boolean isMysql, boolean hasBackslashes, int nameLengthMax) {
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("[$](?:[\\p{L}_][\\p{L}\\p{N}_]*+)?[$]");
    private static final Pattern CODE_COMMENT = Pattern.compile("/[*]M?!\\d*+");

    enum Kind {
        WORD,
        QUOTED,
        SYMBOL
    }

    /** @param text in lower case, without quotes */
    record Token(Kind kind, String text) {
        static final Token NONE = new Token(Kind.SYMBOL, "");

        /** Returns the text of a symbol or of an unquoted word. */
        String plain() {
            return kind == Kind.QUOTED ? "\"" : text;
        }
    }

    /** Returns the form in which names are compared. Two tables that differ only in case count as one. */
    String name(String given) {
        return given.substring(0, Math.min(given.length(), nameLengthMax)).toLowerCase(Locale.ROOT);
    }

    /** Like {@link #name}, but first drops the schema and the quotes. */
    String simpleName(String table) {
        var last = table.substring(table.lastIndexOf('.') + 1).strip();
        return name(last.replaceAll("^[\"`](.*)[\"`]$", "$1"));
    }

    List<Token> tokens(String sql) {
        var tokens = new ArrayList<Token>();
        for (int at = 0; at < sql.length(); ) {
            int afterComment = afterComment(sql, at);
            at = afterComment > at ? afterComment : add(sql, at, tokens);
        }
        return tokens;
    }

    private int afterComment(String sql, int at) {
        char first = sql.charAt(at);
        if (Character.isWhitespace(first)) {
            return at + 1;
        }
        boolean isDashes =
                sql.startsWith("--", at) && (!isMysql || at + 2 == sql.length() || sql.charAt(at + 2) <= ' ');
        if (isDashes || (isMysql ? first == '#' : sql.startsWith("//", at))) {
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
        for (int depth = 1; depth > 0 && at < sql.length(); ) {
            int change = sql.startsWith("*/", at) ? -1 : !isMysql && sql.startsWith("/*", at) ? 1 : 0;
            depth += change;
            at += change == 0 ? 1 : 2;
        }
        return at;
    }

    /** Adds the token at a position, and returns its end. */
    private int add(String sql, int at, List<Token> tokens) {
        char first = sql.charAt(at);
        if (first == '"' || first == '`') {
            int end = afterQuoted(sql, at, hasBackslashes && first == '"');
            var quote = String.valueOf(first);
            var content = sql.substring(at + 1, Math.max(at + 1, end - 1));
            tokens.add(new Token(Kind.QUOTED, name(content.replace(quote + quote, quote))));
            return end;
        }
        int end = afterString(sql, at);
        if (end > at) {
            tokens.add(new Token(Kind.SYMBOL, "'"));
            return end;
        }
        while (end < sql.length() && isOfWord(sql.charAt(end))) {
            end++;
        }
        tokens.add(
                end > at
                        ? new Token(Kind.WORD, name(sql.substring(at, end)))
                        : new Token(Kind.SYMBOL, String.valueOf(first)));
        return Math.max(end, at + 1);
    }

    private static boolean isOfWord(char character) {
        return Character.isLetterOrDigit(character) || character == '_' || character == '$' || character > 127;
    }

    private int afterString(String sql, int at) {
        if (sql.charAt(at) == '\'') {
            return afterQuoted(sql, at, hasBackslashes);
        }
        if (isMysql) {
            return at;
        }
        if (sql.regionMatches(true, at, "e'", 0, 2)) {
            return afterQuoted(sql, at + 1, true);
        }
        var dollars = sql.charAt(at) == '$' ? DOLLAR_QUOTE.matcher(sql).region(at, sql.length()) : null;
        if (dollars == null || !dollars.lookingAt()) {
            return at;
        }
        int closing = sql.indexOf(dollars.group(), dollars.end());
        return closing < 0 ? sql.length() : closing + dollars.group().length();
    }

    private static int afterQuoted(String sql, int opening, boolean backslashes) {
        char quote = sql.charAt(opening);
        for (int at = opening + 1; at < sql.length(); at++) {
            char character = sql.charAt(at);
            boolean isDoubled = character == quote && at + 1 < sql.length() && sql.charAt(at + 1) == quote;
            if (isDoubled || (backslashes && character == '\\')) {
                at++;
            } else if (character == quote) {
                return at + 1;
            }
        }
        return sql.length();
    }
}
