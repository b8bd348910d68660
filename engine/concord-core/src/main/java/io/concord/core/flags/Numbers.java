package io.concord.core.flags;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of rules. They are doubles, as in flagd. From 2⁵³ on a double would round whole numbers such as the ids of users, so
 * those are {@link BigDecimal}s.
 */
public final class Numbers {
    private static final double DOUBLE_WHOLE_MAX = 0x1p53;
    private static final int DIGITS_MAX = 1100;
    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d{1,4})?");

    private Numbers() {}

    /**
     * Reads a decimal number.
     *
     * @throws IllegalArgumentException if it is outside the range of a double
     */
    public static BigDecimal parse(String text) {
        if (isDecimal(text)) {
            var number = new BigDecimal(text);
            double near = number.doubleValue();
            if (Double.isFinite(near) && (near != 0 || number.signum() == 0)) {
                return number;
            }
        }
        throw new IllegalArgumentException("the number " + text + " is too large or too small; write it as a text");
    }

    /** Returns whether the text is a number such as {@code -1.5e3}. */
    public static boolean isDecimal(String text) {
        return text.length() <= DIGITS_MAX && DECIMAL.matcher(text).matches();
    }

    /** Returns the number as rules use it. */
    static Number of(Number number) {
        // The float 1.1 is not the double 1.1.
        double near = number instanceof Float ? Double.parseDouble(number.toString()) : number.doubleValue();
        if (Math.abs(near) < DOUBLE_WHOLE_MAX || !Double.isFinite(near)) {
            // Makes 0.0 of -0.0.
            return near + 0.0;
        }
        var stripped = exact(number).stripTrailingZeros();
        return stripped.setScale(Math.max(0, stripped.scale()));
    }

    /** Converts a value as JavaScript does; NaN if it is no number. */
    static Number from(@Nullable Object value) {
        if (value instanceof Number number) {
            return number;
        }
        if (value instanceof Boolean truth) {
            return truth ? 1.0 : 0.0;
        }
        if (value instanceof String text && !text.isBlank()) {
            return isDecimal(text) ? of(new BigDecimal(text)) : (Number) Double.NaN;
        }
        return value == null || value instanceof String ? 0.0 : Double.NaN;
    }

    /** Returns a negative number, 0 or a positive number like a comparator; NaN if a value is no number. */
    static double compare(@Nullable Object one, @Nullable Object other) {
        var left = from(one);
        var right = from(other);
        if (left instanceof BigDecimal large && right instanceof BigDecimal with) {
            return large.compareTo(with);
        }
        return left.doubleValue() == right.doubleValue() ? 0 : left.doubleValue() - right.doubleValue();
    }

    /**
     * Calculates with doubles, or exactly if a number is too large for that.
     *
     * @throws ArithmeticException if such a result has no exact decimal form
     */
    static Number calculate(Number one, Number other, DoubleBinaryOperator near, BinaryOperator<BigDecimal> exact) {
        double result = near.applyAsDouble(one.doubleValue(), other.doubleValue());
        boolean isSmall = one instanceof Double && other instanceof Double && Math.abs(result) < DOUBLE_WHOLE_MAX;
        if (isSmall || !Double.isFinite(result) || !Double.isFinite(one.doubleValue() + other.doubleValue())) {
            return of(result);
        }
        return of(exact.apply(exact(one), exact(other)));
    }

    /** Returns the digits without an exponent, and a whole number without a fraction. */
    static String text(Number number) {
        if (number instanceof Double small && small == Math.rint(small) && !small.isInfinite()) {
            return Long.toString(small.longValue());
        }
        return Double.isFinite(number.doubleValue())
                ? exact(number).stripTrailingZeros().toPlainString()
                : number.toString();
    }

    private static BigDecimal exact(Number number) {
        return number instanceof BigDecimal decimal ? decimal : new BigDecimal(number.toString());
    }

    /** Returns null unless the number is whole and fits. */
    public static @Nullable Long asLong(BigDecimal number) {
        boolean isWhole = number.stripTrailingZeros().scale() <= 0;
        return isWhole && number.toBigInteger().bitLength() < Long.SIZE ? (Long) number.longValue() : null;
    }

    /** Returns null unless the number is whole and fits. */
    public static @Nullable Integer asInteger(BigDecimal number) {
        var whole = asLong(number);
        return whole != null && whole == whole.intValue() ? (Integer) whole.intValue() : null;
    }

    /** Returns null unless a double has all digits of the number. */
    public static @Nullable Double asDouble(BigDecimal number) {
        double near = number.doubleValue();
        var digits = asLong(number) == null
                ? new MathContext(number.stripTrailingZeros().precision())
                : MathContext.UNLIMITED;
        return new BigDecimal(near).round(digits).compareTo(number) == 0 ? (Double) near : null;
    }
}
