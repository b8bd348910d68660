package io.concord.jdbc.forms;

import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;

/** The values that each instance must have. A load of such a value is needless. */
final class IdealCache {
    private record Value(int instance, int id) {}

    private final Set<Value> values = new HashSet<>();
    private IntPredicate isChanging = id -> false;

    /** Records a load or put, and returns whether the instance has lacked the value. */
    boolean add(int instance, int id) {
        return isChanging.test(id) || values.add(new Value(instance, id));
    }

    boolean has(int instance, int id) {
        return values.contains(new Value(instance, id));
    }

    void drop(int instance, int id) {
        values.remove(new Value(instance, id));
    }

    void clear() {
        values.clear();
    }

    /** Drops the values in all instances, and keeps none of their loads until {@link #endChange}. */
    void beginChange(IntPredicate ids) {
        values.removeIf(value -> ids.test(value.id()));
        isChanging = ids;
    }

    void endChange() {
        isChanging = id -> false;
    }
}
