package io.concord.core.flags;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one text of JSON, which may have a byte-order mark, comments and trailing commas. It keeps the line of each value. */
final class JsonParser {
    private static final int END = -1;
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");
    private static final Pattern CODE = Pattern.compile("u\\p{XDigit}{4}");
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private final String text;
    private final Budget budget;
    private final BiConsumer<Node, Place> places;
    private final List<Mistake> mistakes = new ArrayList<>();
    private int at;
    private int line = 1;
    private boolean isStrict = true;

    /**
     * The place of a value in the text, as indices of characters.
     *
     * @param name where the name of a member begins; for other values, the same as {@code start}
     * @param comma of the comma that follows; -1 if there is none
     */
    record Place(int name, int start, int end, int comma) {}

    /** @param places gets each value with its place */
    JsonParser(String text, Budget budget, BiConsumer<Node, Place> places) {
        this.text = text;
        this.budget = budget;
        this.places = places;
    }

    Document document() {
        try {
            budget.spend(text);
            peek();
            var root = node(0, at, line);
            if (peek() != END) {
                mistakes.add(Mistake.of(new Node(null, line), expected("the end of the text")));
            }
            return new Document(root, List.copyOf(mistakes), isStrict);
        } catch (IllegalArgumentException e) {
            return Document.broken(line, String.valueOf(e.getMessage()));
        }
    }

    /** Reads a value. One method for value and place, because each level of brackets has its frames on the stack. */
    private Node node(int depth, int name, int begun) {
        admit(depth);
        peek();
        int start = at;
        var value = skip('{') ? object(depth) : (skip('[') ? list(depth) : scalar());
        return placed(new Node(value, begun), name, start);
    }

    private void admit(int depth) {
        budget.spendValueAt(depth);
        if (depth > Node.DEPTH_MAX) {
            throw new IllegalArgumentException("there are more than " + Node.DEPTH_MAX + " levels of brackets");
        }
    }

    private Node placed(Node node, int name, int start) {
        int end = at;
        places.accept(node, new Place(name, start, end, peek() == ',' ? at : -1));
        return node;
    }

    private @Nullable Object scalar() {
        return skip('"') ? string() : literal();
    }

    private Object object(int depth) {
        var members = new LinkedHashMap<String, Node>();
        int opened = line;
        for (boolean more = !skip('}'); more; more = hasMore('}', opened)) {
            require('"', "a name in double quotes");
            int named = line;
            int start = at - 1;
            var name = string();
            require(':', "':' after the name '" + name + "'");
            var member = node(depth + 1, start, named);
            if (members.put(name, member) != null) {
                mistakes.add(Mistake.of(member, "'" + name + "' is there twice; remove one"));
            }
        }
        return members;
    }

    private Object list(int depth) {
        var elements = new ArrayList<Node>();
        int opened = line;
        for (boolean more = !skip(']'); more; more = hasMore(']', opened)) {
            peek();
            elements.add(node(depth + 1, at, line));
        }
        return elements;
    }

    /** Reads what follows a member or an element. */
    private boolean hasMore(char closing, int opened) {
        if (!skip(',')) {
            require(closing, "',' or the '" + closing + "' for the bracket of line " + opened);
            return false;
        }
        boolean isTrailing = skip(closing);
        isStrict &= !isTrailing;
        return !isTrailing;
    }

    private String string() {
        var string = new StringBuilder();
        while (at < text.length() && text.charAt(at) >= ' ') {
            char next = text.charAt(at++);
            if (next == '"') {
                return string.toString();
            }
            string.append(next == '\\' ? escaped() : next);
        }
        throw new IllegalArgumentException(
                "a text lacks its closing quote, or has a tab or line break that is not escaped");
    }

    private char escaped() {
        var code = CODE.matcher(text).region(at, text.length());
        if (code.lookingAt()) {
            at = code.end();
            return (char) Integer.parseInt(code.group().substring(1), 16);
        }
        int known = at < text.length() ? ESCAPES.indexOf(text.charAt(at++)) : -1;
        if (known < 0) {
            throw new IllegalArgumentException("a text has a backslash that begins no escape; double it");
        }
        return ESCAPED.charAt(known);
    }

    private @Nullable Object literal() {
        var word = word();
        boolean isNumber = NUMBER.matcher(word).matches();
        if (!isNumber && !List.of("true", "false", "null").contains(word)) {
            throw new IllegalArgumentException(
                    expected("a text in double quotes, a number, true, false, null, '{' or '['"));
        }
        at += word.length();
        if (isNumber) {
            var number = Numbers.parse(word);
            budget.spend(number);
            return number;
        }
        return word.equals("null") ? null : Boolean.valueOf(word);
    }

    /** Returns the letters, digits and signs that come next. */
    private String word() {
        int end = at;
        while (end < text.length()
                && (Character.isLetterOrDigit(text.charAt(end)) || "+-._".indexOf(text.charAt(end)) >= 0)) {
            end++;
        }
        return text.substring(at, end);
    }

    private void require(char wanted, String description) {
        if (!skip(wanted)) {
            throw new IllegalArgumentException(expected(description));
        }
    }

    private String expected(String description) {
        int next = peek();
        String found;
        if (next == END) {
            found = "the end of the text";
        } else if (next < ' ' || (next > '~' && word().isEmpty())) {
            found = String.format(Locale.ROOT, "the character U+%04X", text.codePointAt(at));
        } else {
            found = "'" + (word().isEmpty() ? Character.toString(next) : word()) + "'";
        }
        return "expected " + description + ", but found " + found;
    }

    private boolean skip(char wanted) {
        boolean isNext = peek() == wanted;
        at += isNext ? 1 : 0;
        return isNext;
    }

    /** Skips blanks and comments, and returns the next character without reading it. */
    private int peek() {
        while (at < text.length()) {
            char next = text.charAt(at);
            if (" \t\r\n".indexOf(next) >= 0) {
                advance();
            } else if (next == '\uFEFF' || next == '\u00A0') {
                // Text that was copied from a web page has no-break spaces.
                isStrict = false;
                advance();
            } else if (text.startsWith("//", at) || text.startsWith("/*", at)) {
                isStrict = false;
                skipComment();
            } else {
                return next;
            }
        }
        return END;
    }

    private void skipComment() {
        if (text.startsWith("//", at)) {
            for (int begun = line; at < text.length() && line == begun; ) {
                advance();
            }
            return;
        }
        int end = text.indexOf("*/", at + 2);
        if (end < 0) {
            throw new IllegalArgumentException("a comment lacks its closing */");
        }
        while (at < end + 2) {
            advance();
        }
    }

    private void advance() {
        char passed = text.charAt(at++);
        if (passed == '\n' || (passed == '\r' && !text.startsWith("\n", at))) {
            line++;
        }
    }
}
