package io.concord.cache.codec.serial;

import io.concord.jcache.api.UndecodableException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Converts constants of enums to text and back: the class, a colon, the name. */
public final class Enums {
    private Enums() {}

    public static String text(Enum<?> constant, Serial serial) {
        serial.requireAllowed(constant.getDeclaringClass());
        return constant.getDeclaringClass().getName() + ':' + constant.name();
    }

    /** Returns null if the class is not an enum. */
    private static Object @Nullable [] constants(Class<?> type) {
        try {
            return type.getEnumConstants();
        } catch (LinkageError e) {
            throw new UndecodableException("the enum " + type.getName() + " cannot be initialized", e);
        }
    }

    public static Object read(String text, Serial serial) {
        var colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw new UndecodableException("the constant of an enum has no class");
        }
        var name = text.substring(colon + 1);
        var type = serial.load(text.substring(0, colon));
        var constants = constants(type);
        if (constants == null) {
            throw new UndecodableException("the class " + type.getName() + " is not an enum");
        }
        return Arrays.stream(constants)
                .filter(constant -> ((Enum<?>) constant).name().equals(name))
                .findFirst()
                .orElseThrow(() -> new UndecodableException("the enum " + type.getName()
                        + " does not have the constant of the entry; another version of the application wrote it"));
    }
}
