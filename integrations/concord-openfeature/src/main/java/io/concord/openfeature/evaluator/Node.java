package io.concord.openfeature.evaluator;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value with its place in a text.
 *
 * @param value null, a {@link Boolean}, a {@link String}, a {@link BigDecimal}, a list of nodes, or a map from names to nodes
 * @param line counted from 1; for a member of an object, the line of its name
 */
public record Node(@Nullable Object value, int line) {
    /** The most levels of objects and lists in a text. */
    public static final int DEPTH_MAX = 1000;

    public boolean isObject() {
        return value instanceof Map;
    }

    public boolean isList() {
        return value instanceof List;
    }

    /** Returns the members of an object in their order; empty for other values. */
    @SuppressWarnings("unchecked")
    public Map<String, Node> members() {
        return value instanceof Map<?, ?> map ? (Map<String, Node>) map : Map.of();
    }

    /** Returns the elements of a list; empty for other values. */
    @SuppressWarnings("unchecked")
    public List<Node> elements() {
        return value instanceof List<?> list ? (List<Node>) list : List.of();
    }

    /** Returns a member of an object. A missing one has the value null. */
    public Node get(String name) {
        return members().getOrDefault(name, new Node(null, line));
    }

    /** Returns a text, number or boolean as the name of a variant; empty for null. */
    public String text() {
        return Operations.text(plain(Numbers::of));
    }

    /** Returns the value without nodes, and with each number as the function converts it. */
    public @Nullable Object plain(Function<BigDecimal, Object> numbers) {
        if (isObject()) {
            var members = new LinkedHashMap<String, @Nullable Object>();
            members().forEach((name, member) -> members.put(name, member.plain(numbers)));
            return Collections.unmodifiableMap(members);
        }
        if (isList()) {
            return elements().stream().map(element -> element.plain(numbers)).toList();
        }
        return value instanceof BigDecimal number ? numbers.apply(number) : value;
    }

    /** Returns the type of the value, for messages. */
    public String type() {
        if (isObject() || isList()) {
            return isObject() ? "an object" : "a list";
        }
        if (value instanceof String || value instanceof Boolean) {
            return value instanceof String ? "a text" : "a boolean";
        }
        return value == null ? "null" : "a number";
    }
}
