package io.concord.cache.objects;

import org.jspecify.annotations.Nullable;

/** Names a field of all objects in one place of a value, such as {@code result.lines[].price}. A long path leaves out its middle. */
record ValuePath(@Nullable ValuePath parent, String step, int depth) {
    static final ValuePath ROOT = new ValuePath(null, "result", 0);

    private static final int STEPS_MAX = 24;

    ValuePath then(String next) {
        return new ValuePath(depth < STEPS_MAX ? this : parent, next, depth + 1);
    }

    @Override
    public String toString() {
        return parent == null ? step : parent + (depth > STEPS_MAX ? ".." : "") + step;
    }
}
