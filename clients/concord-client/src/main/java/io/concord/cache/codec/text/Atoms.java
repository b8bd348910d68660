package io.concord.cache.codec.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All {@link Atom}s, by class and by tag. Their texts must never change. Those of floating-point numbers are hexadecimal, because
 * the decimal ones differ between releases of the JDK.
 */
public final class Atoms {
    public static final char INTEGER = 'i';
    public static final char LONG = 'l';

    private static final int SHORT = 128;

    /** Limit of the digits of a number. The time to read or write a number grows with the square of its digits. */
    private static final int DIGITS_MAX = 10_000;

    private static final int BITS_MAX = 32_768;
    private static final int PLAIN_SCALE_MAX = 1_000_000_000;
    private static final char SCALE = '/';

    private static final Map<Class<?>, Atom<?>> BY_TYPE = Stream.of(
                    atom('z', Boolean.class, text -> text.equals("true")),
                    atom('b', Byte.class, Byte::valueOf),
                    atom('h', Short.class, Short::valueOf),
                    atom(INTEGER, Integer.class, Integer::valueOf),
                    atom(LONG, Long.class, Long::valueOf),
                    new Atom<>('f', Float.class, SHORT, Float::toHexString, Float::valueOf),
                    new Atom<>('d', Double.class, SHORT, Double::toHexString, Double::valueOf),
                    new Atom<>('c', Character.class, SHORT, Atoms::text, Atoms::character),
                    new Atom<>('n', BigInteger.class, DIGITS_MAX, BigInteger::toString, BigInteger::new),
                    new Atom<>('m', BigDecimal.class, DIGITS_MAX, Atoms::text, Atoms::decimal),
                    atom('u', UUID.class, UUID::fromString),
                    new Atom<>('D', Date.class, SHORT, Atoms::text, text -> Date.from(Instant.parse(text))),
                    atom('T', Instant.class, Instant::parse),
                    atom('L', LocalDate.class, LocalDate::parse),
                    atom('H', LocalTime.class, LocalTime::parse),
                    atom('M', LocalDateTime.class, LocalDateTime::parse),
                    atom('G', OffsetTime.class, OffsetTime::parse),
                    atom('O', OffsetDateTime.class, OffsetDateTime::parse),
                    atom('Z', ZonedDateTime.class, ZonedDateTime::parse),
                    atom('Y', Year.class, text -> Year.of(Integer.parseInt(text))),
                    new Atom<>('N', YearMonth.class, SHORT, Atoms::text, Atoms::yearMonth),
                    atom('A', MonthDay.class, MonthDay::parse),
                    atom('U', Duration.class, Duration::parse),
                    atom('P', Period.class, Period::parse),
                    new Atom<>('V', ZoneId.class, SHORT, ZoneId::getId, ZoneId::of))
            .collect(Collectors.toUnmodifiableMap(Atom::type, Function.identity()));

    private static final Map<Character, Atom<?>> BY_TAG =
            BY_TYPE.values().stream().collect(Collectors.toUnmodifiableMap(Atom::tag, Function.identity()));

    private Atoms() {}

    /** Returns the atom for exactly this value; null if its class has none, or if it is a number of thousands of digits. */
    public static @Nullable Atom<?> of(Object value) {
        if (value instanceof BigInteger number && number.bitLength() > BITS_MAX) {
            return null;
        }
        if (value instanceof BigDecimal number && number.unscaledValue().bitLength() > BITS_MAX) {
            return null;
        }
        return BY_TYPE.get(value instanceof ZoneId ? ZoneId.class : value.getClass());
    }

    /** Returns the atom with this tag; null if there is none. */
    public static @Nullable Atom<?> tagged(char tag) {
        return BY_TAG.get(tag);
    }

    private static <T> Atom<T> atom(char tag, Class<T> type, Function<String, T> fromText) {
        return new Atom<>(tag, type, SHORT, Object::toString, fromText);
    }

    /** Returns a surrogate as hexadecimal, because it cannot stand alone in a text. */
    private static String text(Character character) {
        return Character.isSurrogate(character) ? Integer.toHexString(character) : character.toString();
    }

    private static Character character(String text) {
        return text.length() == 1 ? text.charAt(0) : (char) Integer.parseInt(text, 16);
    }

    @SuppressWarnings("JavaUtilDate") // Applications store this type.
    private static String text(Date date) {
        return Instant.ofEpochMilli(date.getTime()).toString();
    }

    /**
     * Returns the JDK's text, which includes the scale. The JDK cannot parse its own text for extreme scales; their text is the
     * unscaled value and the scale.
     */
    private static String text(BigDecimal number) {
        return Math.abs((long) number.scale()) <= PLAIN_SCALE_MAX
                ? number.toString()
                : number.unscaledValue().toString() + SCALE + number.scale();
    }

    private static BigDecimal decimal(String text) {
        var mark = text.indexOf(SCALE);
        return mark < 0
                ? new BigDecimal(text)
                : new BigDecimal(new BigInteger(text.substring(0, mark)), Integer.parseInt(text.substring(mark + 1)));
    }

    /** Formats the first day of the month, because the text of a month after the year 9999 cannot be parsed. */
    private static String text(YearMonth month) {
        var day = month.atDay(1).toString();
        return day.substring(0, day.length() - "-01".length());
    }

    private static YearMonth yearMonth(String text) {
        return YearMonth.from(LocalDate.parse(text + "-01"));
    }
}
