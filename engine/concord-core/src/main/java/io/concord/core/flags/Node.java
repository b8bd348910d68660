package io.concord.core.flags;

import io.concord.core.protocol.JsonStrings;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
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

    /** Returns the values in an object or a list; empty for other values. */
    public Collection<Node> parts() {
        return isObject() ? members().values() : elements();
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
            for (var member : members().entrySet()) {
                members.put(member.getKey(), member.getValue().plain(numbers));
            }
            return Collections.unmodifiableMap(members);
        }
        if (isList()) {
            // Justification: loops, because a stream for each level overflows the stack.
            var elements = new ArrayList<@Nullable Object>();
            for (var element : elements()) {
                elements.add(element.plain(numbers));
            }
            return Collections.unmodifiableList(elements);
        }
        return value instanceof BigDecimal number ? numbers.apply(number) : value;
    }

    /** Returns strict JSON in one line. Numbers keep all their digits. */
    public String json() {
        return json(node -> null);
    }

    /** @param written returns the text for a node that has one already */
    String json(Function<Node, @Nullable String> written) {
        var json = new StringBuilder();
        write(json, written);
        return json.toString();
    }

    private void write(StringBuilder json, Function<Node, @Nullable String> written) {
        var known = written.apply(this);
        var separator = "";
        if (known != null) {
            json.append(known);
        } else if (isObject()) {
            json.append('{');
            for (var member : members().entrySet()) {
                json.append(separator).append(JsonStrings.quoted(member.getKey()));
                member.getValue().write(json.append(": "), written);
                separator = ", ";
            }
            json.append('}');
        } else if (isList()) {
            json.append('[');
            for (var element : elements()) {
                element.write(json.append(separator), written);
                separator = ", ";
            }
            json.append(']');
        } else if (value instanceof String text) {
            json.append(JsonStrings.quoted(text));
        } else {
            json.append(value);
        }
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
