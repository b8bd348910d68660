package io.concord.cli.transfer;

import io.concord.core.model.Escaped;

/** A file cannot be read as its format demands, or an entry cannot be written in it. The message names no value, which may be a secret. */
final class FileMistake extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int SHOWN_MAX = 200;

    private final String reason;

    /** @param line 0 if it is unknown */
    FileMistake(long line, String reason) {
        super(at(line, reason));
        this.reason = reason;
    }

    /** Returns the message without the line. */
    String reason() {
        return reason;
    }

    static String at(long line, String text) {
        return line > 0 ? "line " + line + ": " + text : text;
    }

    /** Returns a name from a file for a message: escaped, shortened and in quotes. */
    static String quoted(String name) {
        return "'" + Escaped.text(name.length() > SHOWN_MAX ? name.substring(0, SHOWN_MAX) + "..." : name) + "'";
    }
}
