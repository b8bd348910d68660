package io.concord.cli.console;

import io.concord.core.protocol.Durations;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a duration as people write it: {@code 500ms}, {@code 90s}, {@code 1h}, {@code 7d}, or ISO 8601. */
public final class DurationText implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        return Durations.parse(text)
                .filter(duration -> !duration.isZero() && !duration.isNegative())
                .orElseThrow(() -> new TypeConversionException(
                        "'" + text + "' is not a positive duration; " + Durations.EXAMPLES));
    }
}
