package io.concord.cli.history;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.Durations;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a point in the past as people type it: a revision or a time. It says which instant a time means. */
record PointText(Clock clock, Terminal terminal) {
    /** For help and messages. */
    static final String FORMS = "a revision, or a time such as 10m (ago), 14:30, 2026-11-30, '2026-11-30 14:30'"
            + " or 2026-11-30T13:30:00Z";

    private static final Pattern REVISION = Pattern.compile("\\d{1,18}");
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d\\d?:\\d\\d(:\\d\\d)?");
    private static final Pattern DATE = Pattern.compile(
            "(?<date>\\d{4}-\\d\\d-\\d\\d)(?:[T ](?<time>\\d\\d?:[\\d:.]+))? ?(?<zone>Z|UTC|[+-]\\d\\d(?::?\\d\\d)?)?");

    /** One part of {@code 1h30m} or {@code 10 minutes}. The first letter decides the unit, except for {@code ms}. */
    private static final Pattern AMOUNT =
            Pattern.compile("\\G ?(\\d{1,9}) ?(MS|SEC(?:OND)?S?|MIN(?:UTE)?S?|HOURS?|DAYS?|WEEKS?|[SMHDW])");

    /** How far the clock of the cluster, from which users copy times, may be ahead of this one. */
    private static final Duration SKEW_MAX = Duration.ofMinutes(1);

    PointText(Terminal terminal) {
        this(Clock.system(ZoneId.systemDefault()), terminal);
    }

    /**
     * Returns the point as the server takes it: a revision, or an instant in UTC.
     *
     * @throws CommandFailure if the text is neither
     */
    String any(String option, String text) {
        return read(option, text, Instant.MAX);
    }

    /** Like {@link #any}, but refuses the future, which is mostly a mistake about the time zone. */
    String past(String option, String text) {
        return read(option, text, clock.instant().plus(SKEW_MAX));
    }

    private String read(String option, String text, Instant latest) {
        if (REVISION.matcher(text.strip()).matches()) {
            return text.strip();
        }
        var given = option + " '" + Escaped.text(text) + "'";
        Instant instant;
        try {
            instant = instant(given, text.strip().toUpperCase(Locale.ROOT)).truncatedTo(ChronoUnit.MILLIS);
        } catch (DateTimeException | ArithmeticException e) {
            throw CommandFailure.usage(given + " is not valid; write " + FORMS);
        }
        if (instant.isAfter(latest)) {
            throw CommandFailure.usage(given + " means " + instant
                    + ", which is in the future; times without a zone are in " + clock.getZone());
        }
        if (!instant.toString().equals(text)) {
            terminal.warn(given + " means " + instant);
        }
        return instant.toString();
    }

    private Instant instant(String given, String text) {
        var date = DATE.matcher(text);
        if (date.matches()) {
            var time = date.group("time") == null ? LocalTime.MIDNIGHT : timeOfDay(date.group("time"));
            var local = LocalDate.parse(date.group("date")).atTime(time);
            return in(date.group("zone") == null ? clock.getZone() : ZoneId.of(date.group("zone")), local, given);
        }
        if (TIME_OF_DAY.matcher(text).matches()) {
            var now = LocalDateTime.now(clock);
            var today = now.with(timeOfDay(text));
            return in(clock.getZone(), today.isAfter(now) ? today.minusDays(1) : today, given);
        }
        if (text.equals("NOW")) {
            return clock.instant();
        }
        var length = text.replaceFirst("^-| AGO$", "");
        var ago = amounts(length)
                .or(() -> Durations.parse(length).filter(duration -> !duration.isNegative()))
                .orElseThrow(() -> new DateTimeException(text));
        return clock.instant().minus(ago);
    }

    private static LocalTime timeOfDay(String text) {
        return LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
    }

    private static Instant in(ZoneId zone, LocalDateTime local, String given) {
        var offsets = zone.getRules().getValidOffsets(local);
        if (offsets.size() > 1) {
            throw CommandFailure.usage(given + " happened twice in " + zone + ", because the clocks went back; write "
                    + local + offsets.get(0) + " or " + local + offsets.get(1));
        }
        return local.atZone(zone).toInstant();
    }

    private static Optional<Duration> amounts(String text) {
        var sum = Duration.ZERO;
        var amount = AMOUNT.matcher(text);
        while (amount.find()) {
            sum = sum.plus(unit(amount.group(2)).getDuration().multipliedBy(Long.parseLong(amount.group(1))));
            if (amount.end() == text.length()) {
                return Optional.of(sum);
            }
        }
        return Optional.empty();
    }

    private static ChronoUnit unit(String name) {
        return switch (name.charAt(0)) {
            case 'S' -> ChronoUnit.SECONDS;
            case 'M' -> name.equals("MS") ? ChronoUnit.MILLIS : ChronoUnit.MINUTES;
            case 'H' -> ChronoUnit.HOURS;
            case 'D' -> ChronoUnit.DAYS;
            default -> ChronoUnit.WEEKS;
        };
    }
}
