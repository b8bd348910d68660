package io.concord.core.format;

/**
 * Signals bytes that do not follow their format: they are damaged, incomplete, or written by a release that is too new or too
 * old. The message names the format, the rule and the value, and never repeats raw content.
 */
public final class FormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean newerRelease;

    public FormatException(String message) {
        this(message, false);
    }

    public FormatException(String message, Throwable cause) {
        super(message, cause);
        this.newerRelease = false;
    }

    private FormatException(String message, boolean newerRelease) {
        super(message);
        this.newerRelease = newerRelease;
    }

    /** Returns whether the bytes have a format version that only a newer release can have written. */
    public boolean isOfNewerRelease() {
        return newerRelease;
    }

    /** Creates the exception for a format version that this release does not know. */
    public static FormatException unknownVersion(String format, int found, int known) {
        String advice =
                found > known ? "upgrade it" : "it was written by an older release whose format is no longer supported";
        return new FormatException(
                format + " has format version " + found + "; this node reads " + known + ": " + advice, found > known);
    }

    /** Creates the exception for a type tag that the format version does not define. */
    public static FormatException unknownTag(String format, int found) {
        return new FormatException(format + " has the unknown type tag " + found);
    }

    /** Creates the exception for a type tag that is valid, but not within another value of the same format. */
    public static FormatException nestedTag(String format, int found) {
        return new FormatException(format + " has the type tag " + found + " nested too deeply in another " + format);
    }
}
