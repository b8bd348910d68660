package io.concord.core.protocol.client;

import java.util.Optional;
import java.util.regex.Pattern;

/** Reads single text members of the JSON that Concord writes. It is not a general JSON parser. */
public final class JsonText {
    private JsonText() {}

    /** Returns the value of the first text member with this name. */
    public static Optional<String> member(String json, String name) {
        var matcher =
                Pattern.compile('"' + Pattern.quote(name) + "\"\\s*:\\s*\"").matcher(json);
        if (!matcher.find()) {
            return Optional.empty();
        }
        int end = endOfText(json, matcher.end());
        return end < 0 ? Optional.empty() : Optional.of(unescaped(json.substring(matcher.end(), end)));
    }

    /**
     * Returns the index of the closing quotation mark; -1 if there is none. A regular expression would take a stack frame for
     * each character.
     */
    private static int endOfText(String json, int start) {
        int at = start;
        while (at < json.length() && json.charAt(at) != '"') {
            at += json.charAt(at) == '\\' ? 2 : 1;
        }
        return at < json.length() ? at : -1;
    }

    /**
     * Replaces the escapes that JSON and Java have in common. A text with other escapes stays as it is; Concord rarely writes
     * one.
     */
    private static String unescaped(String text) {
        try {
            return text.translateEscapes();
        } catch (IllegalArgumentException e) {
            return text;
        }
    }
}
