package io.concord.core.protocol;

import java.util.HexFormat;

/** Writes text as a JSON string (RFC 8259, section 7). */
public final class JsonStrings {
    private JsonStrings() {}

    /** Returns the text in quotes. Half of a surrogate pair is escaped, because UTF-8 cannot encode it. */
    public static String quoted(String text) {
        var json = new StringBuilder(text.length() + 2).append('"');
        for (int at = 0; at < text.length(); ) {
            int next = text.codePointAt(at);
            if (needsEscape(next) || Character.getType(next) == Character.SURROGATE) {
                json.append(escape(text.charAt(at++)));
            } else {
                json.appendCodePoint(next);
                at += Character.charCount(next);
            }
        }
        return json.append('"').toString();
    }

    /** Returns whether JSON forbids this code point, or unsigned byte of UTF-8, within a string. */
    public static boolean needsEscape(int character) {
        return character < ' ' || character == '"' || character == '\\';
    }

    public static String escape(char character) {
        return character == '"' || character == '\\'
                ? "\\" + character
                : "\\u" + HexFormat.of().toHexDigits(character);
    }
}
