package io.concord.core.flags;

import static java.util.Map.entry;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations of JsonLogic that need only the values of their arguments. They convert values as JavaScript does, and return null
 * for invalid arguments.
 */
final class Operations {
    static final Map<String, BiFunction<List<?>, Budget, @Nullable Object>> BY_NAME = Map.ofEntries(
            entry("==", (arguments, budget) -> areEqual(arguments)),
            entry("!=", (arguments, budget) -> !areEqual(arguments)),
            entry("===", (arguments, budget) -> Objects.equals(argument(arguments, 0), argument(arguments, 1))),
            entry("!==", (arguments, budget) -> !Objects.equals(argument(arguments, 0), argument(arguments, 1))),
            entry("!", (arguments, budget) -> !isTrue(argument(arguments, 0))),
            entry("!!", (arguments, budget) -> isTrue(argument(arguments, 0))),
            entry("<", (arguments, budget) -> ascend(arguments, (a, b) -> isLess(a, b, false))),
            entry("<=", (arguments, budget) -> ascend(arguments, (a, b) -> isLess(a, b, true))),
            entry(">", (arguments, budget) -> ascend(arguments, (a, b) -> isLess(b, a, false))),
            entry(">=", (arguments, budget) -> ascend(arguments, (a, b) -> isLess(b, a, true))),
            entry("+", (arguments, budget) -> reduce(arguments, budget, Double::sum, BigDecimal::add)),
            entry("*", (arguments, budget) -> reduce(arguments, budget, (a, b) -> a * b, BigDecimal::multiply)),
            entry("-", Operations::subtract),
            entry("/", (arguments, budget) -> reduce(arguments, budget, (a, b) -> a / b, BigDecimal::divide)),
            entry("%", (arguments, budget) -> reduce(arguments, budget, (a, b) -> a % b, BigDecimal::remainder)),
            entry("min", (arguments, budget) -> reduce(arguments, budget, Math::min, BigDecimal::min)),
            entry("max", (arguments, budget) -> reduce(arguments, budget, Math::max, BigDecimal::max)),
            entry("in", Operations::isIn),
            entry(
                    "cat",
                    (arguments, budget) ->
                            arguments.stream().map(Operations::text).collect(Collectors.joining())),
            entry("substr", (arguments, budget) -> part(arguments)),
            entry(
                    "merge",
                    (arguments, budget) -> arguments.stream()
                            .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
                            .toList()),
            entry("starts_with", (arguments, budget) -> compare(arguments, String::startsWith)),
            entry("ends_with", (arguments, budget) -> compare(arguments, String::endsWith)));

    private Operations() {}

    /** Returns whether a condition with this value holds: not for null, false, 0, and an empty text or list. */
    static boolean isTrue(@Nullable Object value) {
        if (value instanceof Boolean truth) {
            return truth;
        }
        if (value instanceof Number number) {
            return Math.abs(number.doubleValue()) > 0;
        }
        return value instanceof List<?> list ? !list.isEmpty() : value != null && !value.equals("");
    }

    /** Returns an empty text for null, and a whole number without a fraction. */
    static String text(@Nullable Object value) {
        if (value instanceof Number number) {
            return Numbers.text(number);
        }
        return value == null ? "" : value.toString();
    }

    private static @Nullable Object argument(List<?> arguments, int index) {
        return index < arguments.size() ? arguments.get(index) : null;
    }

    private static boolean areEqual(List<?> arguments) {
        var one = argument(arguments, 0);
        var other = argument(arguments, 1);
        if (one == null || other == null || (one instanceof String && other instanceof String)) {
            return Objects.equals(one, other);
        }
        return Numbers.compare(one, other) == 0;
    }

    private static boolean isLess(@Nullable Object one, @Nullable Object other, boolean orEqual) {
        if (one instanceof String text && other instanceof String with) {
            return text.compareTo(with) < (orEqual ? 1 : 0);
        }
        return orEqual ? Numbers.compare(one, other) <= 0 : Numbers.compare(one, other) < 0;
    }

    /** Returns whether the order holds between the two or three arguments. */
    private static boolean ascend(List<?> arguments, BiPredicate<@Nullable Object, @Nullable Object> order) {
        return order.test(argument(arguments, 0), argument(arguments, 1))
                && (arguments.size() < 3 || order.test(arguments.get(1), arguments.get(2)));
    }

    private static @Nullable Object reduce(
            List<?> arguments, Budget budget, DoubleBinaryOperator near, BinaryOperator<BigDecimal> exact) {
        Number result = null;
        for (var argument : arguments) {
            if (argument == null) {
                return null;
            }
            var number = Numbers.from(argument);
            result = result == null ? number : Numbers.calculate(result, number, near, exact);
            budget.spend(result);
        }
        return result == null || Double.isNaN(result.doubleValue()) ? null : result;
    }

    /** Returns the negative of a single argument. */
    private static @Nullable Object subtract(List<?> arguments, Budget budget) {
        var terms = arguments.size() == 1 ? Arrays.asList(0.0, arguments.get(0)) : arguments;
        return reduce(terms, budget, (a, b) -> a - b, BigDecimal::subtract);
    }

    private static boolean isIn(List<?> arguments, Budget budget) {
        var sought = argument(arguments, 0);
        var where = argument(arguments, 1);
        if (where instanceof String text) {
            var part = text(sought);
            budget.spendSearch(text, part);
            return sought != null && text.contains(part);
        }
        return where instanceof List<?> list && list.contains(sought);
    }

    /** A negative start counts from the end; a negative length leaves out as many characters there. */
    private static String part(List<?> arguments) {
        var text = text(argument(arguments, 0));
        int start = (int) Numbers.from(argument(arguments, 1)).doubleValue();
        int from = Math.min(start < 0 ? Math.max(0, text.length() + start) : start, text.length());
        int length = arguments.size() < 3
                ? text.length()
                : (int) Numbers.from(arguments.get(2)).doubleValue();
        int to = length < 0 ? text.length() + length : (int) Math.min((long) from + length, text.length());
        return text.substring(from, Math.max(from, to));
    }

    private static @Nullable Boolean compare(List<?> arguments, BiPredicate<String, String> relation) {
        if (arguments.size() == 2
                && arguments.get(0) instanceof String one
                && arguments.get(1) instanceof String other) {
            return relation.test(one, other);
        }
        return null;
    }
}
