package io.concord.cache.codec.serial;

import io.concord.cache.codec.reflect.Immutables;
import io.concord.cache.codec.reflect.PlainBean;
import io.concord.cache.codec.reflect.Shapes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Recognizes the values that need no trial decoding: flat trees of {@link PlainBean}s, lists, maps, texts, numbers and dates. */
public final class BeanTree {
    /** A stream has further levels for marks and superclasses, so it stays below this depth. */
    static final int STREAM_DEPTH_MAX = 64;

    private static final int DEPTH_MAX = 8;

    private final Shapes shapes;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(4));

    private BeanTree(Shapes shapes) {
        this.shapes = shapes;
    }

    public static boolean isOne(Object value, Shapes shapes) {
        try {
            return new BeanTree(shapes).test(value, 0);
        } catch (RuntimeException | LinkageError e) {
            return false;
        }
    }

    private boolean test(@Nullable Object value, int depth) {
        if (value == null || ValueParts.isSimple(value)) {
            return true;
        }
        var parts = depth < DEPTH_MAX && seen.add(value) ? partsOf(value) : null;
        if (parts == null) {
            return false;
        }
        for (var part : parts) {
            if (!test(part, depth + 1)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Object @Nullable [] partsOf(Object value) {
        var type = value.getClass();
        if (type == ArrayList.class) {
            return ((List<?>) value).toArray();
        }
        if (type == HashMap.class || type == LinkedHashMap.class) {
            var map = (Map<?, ?>) value;
            return map.keySet().stream().allMatch(key -> key != null && Immutables.isSimpleClass(key.getClass()))
                    ? map.values().toArray()
                    : null;
        }
        var bean = shapes.ofPlain(type).orElse(null);
        return bean != null && bean.keepsAll() ? bean.valuesOf(value) : null;
    }
}
