package io.concord.settings;

import io.concord.core.model.Limits;
import io.concord.core.protocol.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts the values of a {@link CacheSetting} from and to text.
 *
 * @param rule ends the message about a text that the parser refuses
 */
public record SettingType<T>(
        Class<T> javaType, Function<String, Optional<T>> parser, Function<T, String> printer, String rule) {
    /** The time that is written {@code never}. */
    public static final Duration NEVER = Duration.ofMillis(Long.MAX_VALUE);

    static final SettingType<Boolean> FLAG = oneOf(Boolean.class, List.of(true, false));

    static final SettingType<Duration> TIME = new SettingType<>(
            Duration.class,
            SettingType::time,
            time -> time.compareTo(Duration.ofMillis(Limits.TTL_MILLIS_MAX)) > 0 ? "never" : Durations.compact(time),
            Durations.EXAMPLES + "; it must be at least 1 ms, or never");

    static final SettingType<Long> COUNT = new SettingType<>(
            Long.class,
            SettingType::count,
            String::valueOf,
            "it must be a positive number, or 0 for the default: 10,000 local values, or any number of shared values");

    static final SettingType<Long> BYTES = new SettingType<>(
            Long.class,
            SettingType::bytes,
            String::valueOf,
            "it must be a size such as 512KB, 64MB or 1GB, or 0 for no limit");

    private static final Pattern SIZE = Pattern.compile("([0-9]{1,19}) ?(?:([KMGT])I?B|B)?");

    static SettingType<String> words(String... words) {
        return oneOf(String.class, List.of(words));
    }

    static <T> SettingType<T> oneOf(Class<T> type, List<T> values) {
        Function<T, String> printer = value -> value.toString().toLowerCase(Locale.ROOT);
        var words = values.stream().map(printer).collect(Collectors.joining(", "));
        return new SettingType<>(
                type,
                text -> values.stream()
                        .filter(value -> value.toString().equalsIgnoreCase(text))
                        .findFirst(),
                printer,
                "it must be " + words.replaceFirst(",([^,]*)$", " or$1"));
    }

    private static Optional<Duration> time(String text) {
        return text.equalsIgnoreCase("never")
                ? Optional.of(NEVER)
                : Durations.parse(text)
                        .filter(time -> time.compareTo(Duration.ofMillis(1)) >= 0)
                        .map(time -> time.compareTo(NEVER) < 0 ? time : NEVER);
    }

    private static Optional<Long> count(String text) {
        return Optional.of(text)
                .filter(given -> given.matches("[0-9]{1,19}"))
                .map(Long::parseUnsignedLong)
                .filter(number -> number >= 0);
    }

    /** A kilobyte has 1024 bytes, as in Spring. */
    private static Optional<Long> bytes(String text) {
        var size = SIZE.matcher(text.toUpperCase(Locale.ROOT));
        if (!size.matches()) {
            return Optional.empty();
        }
        int shift = size.group(2) == null ? 0 : 10 * (1 + "KMGT".indexOf(size.group(2)));
        return count(size.group(1))
                .filter(number -> number <= (Long.MAX_VALUE >> shift))
                .map(number -> number << shift);
    }
}
