package io.concord.core.model;

/**
 * Escapes user text for log lines and messages. Control characters, line separators, invisible format characters, lone surrogates
 * and the backslash become escapes, so that no key can forge a line or hide in one.
 */
public final class Escaped {
    private static final int WHOLE_MAX = 20;
    private static final int BEGINNING = 10;

    private Escaped() {}

    public static String text(String text) {
        var escaped = new StringBuilder(text.length());
        text.codePoints().forEach(codePoint -> append(escaped, codePoint));
        return escaped.toString();
    }

    /**
     * Returns the beginning of a text that may be a secret: in some caches a key is a session id or a token. The beginning
     * suffices to recognise the text, but not to use it. Texts of up to 20 characters are returned whole.
     */
    public static String beginning(String text) {
        return text.length() <= WHOLE_MAX
                ? text(text)
                : text(text.substring(0, BEGINNING)) + "\u2026 (" + text.length() + " characters)";
    }

    private static void append(StringBuilder escaped, int codePoint) {
        if (codePoint == '\\') {
            escaped.append("\\\\");
        } else if (isHidden(codePoint)) {
            escaped.append("\\u{").append(Integer.toHexString(codePoint)).append('}');
        } else {
            escaped.appendCodePoint(codePoint);
        }
    }

    private static boolean isHidden(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.UNASSIGNED,
                    Character.PRIVATE_USE -> true;
            default -> false;
        };
    }
}
