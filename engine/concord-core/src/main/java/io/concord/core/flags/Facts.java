package io.concord.core.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The data that rules can refer to: the evaluation context, and the variables that flagd adds.
 *
 * @param clockMillis returns the time since the epoch
 */
record Facts(String flagKey, Attributes context, LongSupplier clockMillis) implements Attributes {
    static final String OF_FLAGD = "$flagd";

    @Override
    public @Nullable Object get(String name) {
        return name.equals(OF_FLAGD)
                ? Map.of("flagKey", flagKey, "timestamp", clockMillis.getAsLong() / 1000)
                : context.get(name);
    }

    /** Returns the value of a variable like {@code user.name}; null if there is none. */
    static @Nullable Object find(@Nullable Object data, String[] path) {
        return forRules(follow(data, path));
    }

    static boolean has(@Nullable Object data, String[] path) {
        return follow(data, path) != null;
    }

    private static @Nullable Object follow(@Nullable Object data, String[] path) {
        var found = data;
        for (int i = 0; i < path.length && found != null; i++) {
            found = member(found, path[i]);
        }
        return found;
    }

    private static @Nullable Object member(Object data, String name) {
        if (data instanceof Attributes attributes) {
            return attributes.get(name);
        }
        if (data instanceof Map<?, ?> map) {
            return map.get(name);
        }
        return data instanceof List<?> list ? element(list, name) : null;
    }

    private static @Nullable Object element(List<?> list, String index) {
        try {
            return list.get(Integer.parseInt(index));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            return null;
        }
    }

    private static @Nullable Object forRules(@Nullable Object value) {
        if (value instanceof List<?> list) {
            var converted = new ArrayList<@Nullable Object>(list.size());
            for (var element : list) {
                converted.add(forRules(element));
            }
            return converted;
        }
        return value instanceof Number number ? Numbers.of(number) : value;
    }
}
