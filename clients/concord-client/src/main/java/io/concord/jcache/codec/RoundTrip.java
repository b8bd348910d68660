package io.concord.jcache.codec;

import io.concord.jcache.api.RefusedException;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.function.Supplier;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a hit would equal the result of a cached method. It checks each result, because losses depend on the data: a short
 * number may survive where a long one does not. Safe for use by several threads.
 */
record RoundTrip(Shapes shapes, ValueParts parts) {
    /** @throws RefusedException if the copy cannot be read, or differs from the result */
    void requireEqual(Object result, Supplier<@Nullable Object> reader, Type type) {
        difference(result, reader, type).ifPresent(difference -> {
            throw new RefusedException(
                    "value-changes",
                    "a value of the class " + result.getClass().getName() + " would not come back equal: " + difference
                            + ". Cache a record of the data, correct how the class is serialized, or mark a field that"
                            + " may be lost as transient");
        });
    }

    private Optional<String> difference(Object result, Supplier<@Nullable Object> reader, Type type) {
        try {
            var copy = reader.get();
            if (copy != null
                    && copy.getClass() != result.getClass()
                    && !TypeFit.fits(copy, type, shapes)
                    && TypeFit.fits(result, type, shapes)) {
                return Optional.of("its copy, a " + copy.getClass().getName() + ", is no " + type.getTypeName());
            }
            return new Comparison(parts).difference(result, copy);
        } catch (ReflectiveOperationException | RuntimeException | Error e) {
            return Optional.of("reading it back fails with " + (e.getCause() == null ? e : e.getCause()));
        }
    }

    /** Runs code of the result's classes, and turns each of its failures into a {@link CacheException}. */
    // Justification: Kotlin throws checked exceptions without declaring them.
    @SuppressWarnings("CatchingUnchecked")
    static <T> T writing(Object result, Supplier<T> writer) {
        try {
            return writer.get();
        } catch (CacheException e) {
            throw e;
        } catch (Exception | Error e) {
            throw new CacheException(
                    "a value of the class " + result.getClass().getName() + " cannot be written: " + e, e);
        }
    }
}
