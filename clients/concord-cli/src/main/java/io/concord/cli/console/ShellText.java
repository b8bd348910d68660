package io.concord.cli.console;

/** Quotes text for a POSIX shell. */
public final class ShellText {
    private ShellText() {}

    /** Returns the text as one argument: unchanged if the shell reads it literally, otherwise in single quotes. */
    public static String quote(String text) {
        return text.matches("[A-Za-z0-9@%+=:,./_-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
