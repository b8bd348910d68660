package io.concord.cache.codec.filter;

import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks one stream of serialized objects while it is read: the limits, the JVM's own filter, and the classes. Remembers the
 * reason for a refusal, because the JDK's exception does not contain it. Not thread-safe.
 */
public final class SerialFilter implements ObjectInputFilter {
    /** The most places that a hash table has for one element, which takes at least one byte of the stream. */
    public static final int PLACES_EACH = 8;

    private static final long PLACES_FREE = 4096;

    private final AllowList allowed;
    private final SerialSettings limits;
    private final long elementsMax;
    private final @Nullable ObjectInputFilter ofJvm = Config.getSerialFilter();
    private final Set<Class<?>> named = new HashSet<>();
    private long elements;
    private @Nullable String refusal;

    public SerialFilter(AllowList allowed, SerialSettings limits, int streamBytes) {
        this.allowed = allowed;
        this.limits = limits;
        this.elementsMax = PLACES_FREE + (long) PLACES_EACH * streamBytes;
    }

    /** Records a class that the stream names. Its objects are refused unless the class is allowed. */
    void named(Class<?> type) {
        named.add(type);
    }

    /** Returns the reason for the refusal; null if nothing was refused yet. */
    public @Nullable String refusal() {
        return refusal;
    }

    @Override
    public Status checkInput(FilterInfo info) {
        if (refusal == null) {
            refusal = refusalOf(info);
        }
        return refusal == null ? Status.ALLOWED : Status.REJECTED;
    }

    private @Nullable String refusalOf(FilterInfo info) {
        if (info.depth() > limits.depthMax()) {
            return exceeded("depth", info.depth(), limits.depthMax());
        }
        if (info.references() > limits.referencesMax()) {
            return exceeded("references", info.references(), limits.referencesMax());
        }
        if (info.arrayLength() > limits.arrayLengthMax()) {
            return exceeded("array length", info.arrayLength(), limits.arrayLengthMax());
        }
        elements += Math.max(0, info.arrayLength());
        if (elements > elementsMax) {
            return exceeded("total array length for a stream of this size", elements, elementsMax);
        }
        return refusalOfClass(info);
    }

    private @Nullable String refusalOfClass(FilterInfo info) {
        if (ofJvm != null && ofJvm.checkInput(info) == Status.REJECTED) {
            return "the filter of this JVM (jdk.serialFilter) rejects it";
        }
        if (allowed.rejects(info)) {
            return "concord.client.serial-filter rejects it";
        }
        // The JDK also asks about objects that allowed ones put in their own place, such as the immutable lists of
        // libraries.
        var type = info.serialClass();
        return type == null || !named.contains(type) || allowed.allows(type)
                ? null
                : allowed.refusalOf(type).getMessage();
    }

    private static String exceeded(String name, long value, long limit) {
        return "its " + name + " is " + value + "; the limit is " + limit;
    }
}
