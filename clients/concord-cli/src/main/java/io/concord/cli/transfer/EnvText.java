package io.concord.cli.transfer;

import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The format of {@code .env} files, in the form on which shells, Docker Compose and python-dotenv agree. Variables in values are
 * not replaced.
 */
// Justification: no library, because dotenv-java cuts quoted values at '#' and reports no lines.
final class EnvText {
    private static final String NAME = "[\\p{L}_][\\p{L}\\p{N}_.-]*+";
    private static final Pattern ASSIGNMENT = Pattern.compile("\\h*+(?:export\\h++(?!=))?(" + NAME + ")\\h*+=");
    private static final Pattern QUOTE = Pattern.compile("\\h*+(['\"])");
    private static final Pattern NOTHING = Pattern.compile("\\h*+(?:#[^\\n]*+)?(?:\\n|\\z)");
    private static final Pattern COMMENT = Pattern.compile("[ \\t]#");
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w@%+=:,./-]*");
    private static final Map<Character, Character> ESCAPES =
            Map.of('n', '\n', 'r', '\r', 't', '\t', '"', '"', '\\', '\\', '$', '$', '`', '`');

    private final String text;
    private int position;
    private long line = 1;

    /** @param text with line feeds as line ends */
    EnvText(String text) {
        this.text = text;
    }

    void read(PropertySet properties) {
        while (position < text.length()) {
            if (take(NOTHING).isEmpty()) {
                long first = line;
                var name = take(ASSIGNMENT)
                        .orElseThrow(() -> new FileMistake(
                                line, "the line is not NAME=value; a name has letters, digits, '_', '.' and '-'"))
                        .group(1);
                var value = take(QUOTE)
                        .map(quote -> quoted(quote.group(1).charAt(0)))
                        .orElseGet(this::unquoted);
                properties.add(first, name, value);
            }
        }
    }

    private String unquoted() {
        int end = text.indexOf('\n', position);
        var rest = text.substring(position, end < 0 ? text.length() : end);
        position += rest.length();
        var comment = COMMENT.matcher(rest);
        return (comment.find() ? rest.substring(0, comment.start()) : rest).strip();
    }

    private String quoted(char quote) {
        var value = new StringBuilder();
        int at = position;
        for (; at < text.length() && text.charAt(at) != quote; at++) {
            var escaped = quote == '"' && text.charAt(at) == '\\' && at + 1 < text.length()
                    ? ESCAPES.get(text.charAt(at + 1))
                    : null;
            if (escaped == null) {
                value.append(text.charAt(at));
            } else {
                value.append(escaped.charValue());
                at++;
            }
        }
        long first = line;
        if (at < text.length()) {
            moveTo(at + 1);
            if (take(NOTHING).isPresent()) {
                return value.toString();
            }
        }
        throw new FileMistake(first, "the quote " + quote + " is not closed, or text follows the closing quote");
    }

    private Optional<MatchResult> take(Pattern pattern) {
        var matcher = pattern.matcher(text).region(position, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        moveTo(matcher.end());
        return Optional.of(matcher);
    }

    private void moveTo(int end) {
        for (; position < end; position++) {
            line += text.charAt(position) == '\n' ? 1 : 0;
        }
    }

    static String write(Map<String, String> values) {
        var names = Pattern.compile(NAME);
        var text = new StringBuilder();
        values.forEach((name, value) -> {
            if (!names.matcher(name).matches()) {
                throw new FileMistake(0, FileMistake.quoted(name) + " is not the name of a variable");
            }
            text.append(name).append('=').append(inQuotes(value)).append('\n');
        });
        return text.toString();
    }

    private static String inQuotes(String value) {
        if (NEEDS_NO_QUOTES.matcher(value).matches()) {
            return value;
        }
        return value.indexOf('\'') < 0 && value.indexOf('\r') < 0
                ? "'" + value + "'"
                : '"' + value.replaceAll("[\\\\\"$`]", "\\\\$0").replace("\r", "\\r") + '"';
    }
}
