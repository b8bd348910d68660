package io.concord.core.doctor;

import java.time.Duration;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * A measured value, or a fact in words.
 *
 * @param value for programs; empty if there is no number
 * @param unit of the value; empty if there is no number
 * @param text for people, including the unit
 */
public record Measure(OptionalDouble value, String unit, String text) {
    private static final double GIB = 1024.0 * 1024 * 1024;
    private static final double MIB = 1024.0 * 1024;
    private static final double HOURS_OF_DAY = 24;

    public static Measure words(String text) {
        return new Measure(OptionalDouble.empty(), "", text);
    }

    static Measure millis(double millis) {
        return new Measure(OptionalDouble.of(millis), "ms", number(millis) + " ms");
    }

    static Measure entries(long entries) {
        return new Measure(OptionalDouble.of((double) entries), "entries", entries + " entries");
    }

    static Measure bytes(long bytes) {
        return new Measure(OptionalDouble.of((double) bytes), "bytes", size(bytes));
    }

    /** Returns a percentage with text after it, such as {@code 80.0 % of 4.0 GiB}. */
    static Measure percent(double percent, String of) {
        return new Measure(OptionalDouble.of(percent), "%", String.format(Locale.ROOT, "%.1f %% %s", percent, of));
    }

    static Measure days(Duration left) {
        double days = left.toMinutes() / 60.0 / HOURS_OF_DAY;
        return new Measure(OptionalDouble.of(days), "days", String.format(Locale.ROOT, "%.1f days left", days));
    }

    /** Returns this measure with more text at the end. */
    Measure and(String more) {
        return new Measure(value, unit, text + more);
    }

    /** Returns this measure with a text before it. */
    Measure of(String what) {
        return new Measure(value, unit, what + " " + text);
    }

    /** Returns a size as text, in GiB or MiB. */
    static String size(long bytes) {
        return bytes >= GIB
                ? String.format(Locale.ROOT, "%.1f GiB", bytes / GIB)
                : String.format(Locale.ROOT, "%.1f MiB", bytes / MIB);
    }

    /** Returns a duration as text, in its largest unit. */
    static String time(Duration time) {
        if (time.toDays() > 0) {
            return time.toDays() + " d";
        }
        if (time.toHours() > 0) {
            return time.toHours() + " h";
        }
        if (time.toMinutes() > 0) {
            return time.toMinutes() + " min";
        }
        return time.toSeconds() > 0 ? time.toSeconds() + " s" : time.toMillis() + " ms";
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, Math.abs(value) < 10 ? "%.1f" : "%.0f", value);
    }
}
