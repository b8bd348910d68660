package io.concord.jcache.codec;

import java.io.Serializable;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Replaces the optionals of the JDK, which are not serializable. Its names are part of the stored format. */
@SuppressWarnings("serial") // The content is checked when it is written.
public record OptionalForm(char kind, @Nullable Object content) implements Serializable {
    private static final long serialVersionUID = 1;

    /** Returns the replacement of an optional, and any other object itself. */
    public static Object of(Object object) {
        if (object instanceof OptionalInt number) {
            return new OptionalForm('i', number.isPresent() ? number.getAsInt() : null);
        }
        if (object instanceof OptionalLong number) {
            return new OptionalForm('l', number.isPresent() ? number.getAsLong() : null);
        }
        if (object instanceof OptionalDouble number) {
            return new OptionalForm('d', number.isPresent() ? number.getAsDouble() : null);
        }
        return object instanceof Optional<?> optional ? new OptionalForm('o', optional.orElse(null)) : object;
    }

    private Object readResolve() {
        return switch (kind) {
            case 'i' -> content == null ? OptionalInt.empty() : OptionalInt.of((int) content);
            case 'l' -> content == null ? OptionalLong.empty() : OptionalLong.of((long) content);
            case 'd' -> content == null ? OptionalDouble.empty() : OptionalDouble.of((double) content);
            default -> Optional.ofNullable(content);
        };
    }
}
