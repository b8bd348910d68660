package io.concord.core.doctor;

import java.util.Locale;

/** The result of a check, from best to worst. */
public enum Verdict {
    OK,
    /** It works, but an operator should look at it. */
    WARNING,
    /** Something does not work, or soon will not. */
    PROBLEM;

    /** Judges a value that gets worse as it grows. A value equal to a limit has not exceeded it. */
    static <T extends Comparable<T>> Verdict above(T value, T warning, T problem) {
        return value.compareTo(problem) > 0 ? PROBLEM : value.compareTo(warning) > 0 ? WARNING : OK;
    }

    /** Judges a value that gets worse as it shrinks. A value equal to a limit is still sufficient. */
    static <T extends Comparable<T>> Verdict below(T value, T warning, T problem) {
        return value.compareTo(problem) < 0 ? PROBLEM : value.compareTo(warning) < 0 ? WARNING : OK;
    }

    /** Returns the name for tables and JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
