package io.concord.core.protocol;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Durations as people write and read them: {@code 500ms}, {@code 5s}, {@code 1m}, {@code 2h}, {@code 7d}, {@code 1h30m}, or ISO 8601. */
public final class Durations {
    /** Ends messages about an invalid duration. */
    public static final String EXAMPLES = "write 500ms, 5s, 1m, 2h, 7d or ISO 8601 such as PT5S";

    private static final Pattern PART = Pattern.compile("(\\d{1,12})(ms|s|m|h|d)");
    private static final Pattern PARTS =
            Pattern.compile("(?=.)(\\d{1,12}d)?(\\d{1,12}h)?(\\d{1,12}m)?(\\d{1,12}s)?(\\d{1,12}ms)?");

    private Durations() {}

    /** Returns a duration for people without rounding it: {@code 5 s} or {@code 1500 ms}. */
    public static String text(Duration duration) {
        long millis = duration.toMillis();
        return millis % 1_000 == 0 ? millis / 1_000 + " s" : millis + " ms";
    }

    /** Returns a duration as {@link #parse} takes it, in the largest unit that needs no rounding: {@code 1h} or {@code 90s}. */
    public static String compact(Duration duration) {
        long millis = duration.toMillis();
        for (var unit : List.of("d", "h", "m", "s")) {
            long size = parse("1" + unit).orElseThrow().toMillis();
            if (millis >= size && millis % size == 0) {
                return millis / size + unit;
            }
        }
        return millis + "ms";
    }

    /** Parses a duration; empty if the text is not one. */
    public static Optional<Duration> parse(String text) {
        if (PARTS.matcher(text).matches()) {
            return PART.matcher(text).results().map(Durations::ofPart).reduce(Duration::plus);
        }
        try {
            return Optional.of(Duration.parse(text));
        } catch (DateTimeParseException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    private static Duration ofPart(MatchResult part) {
        long number = Long.parseLong(part.group(1));
        return switch (part.group(2)) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
        };
    }
}
