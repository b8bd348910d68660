package io.concord.contract;

import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cache that the application fills itself, with {@code get} and {@code put}.
 *
 * @param bulkRead returns the keys that have a value
 */
record DirectPutCache(Table table, Calls calls, UnaryOperator<Set<String>> bulkRead) implements CacheUnderTest {
    /** For an adapter without a bulk read. */
    DirectPutCache(Table table, Calls calls) {
        this(
                table,
                calls,
                keys -> keys.stream()
                        .filter(key -> calls.reading().apply(key) != null)
                        .collect(Collectors.toSet()));
    }

    @Nullable Object get(String key) {
        return calls.reading().apply(key);
    }

    Set<String> getAll(Set<String> keys) {
        return bulkRead.apply(keys);
    }

    @Override
    public Object read(String key) {
        var value = get(key);
        if (value == null) {
            value = table.load(key);
            put(key, value);
        }
        return value;
    }

    @Override
    public void put(String key, Object value) {
        calls.put(key, value);
    }

    @Override
    public void evict(String key) {
        calls.evict(key);
    }

    @Override
    public void close() {
        calls.close();
    }
}
