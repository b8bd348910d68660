package io.concord.cache.codec.serial;

import io.concord.jcache.codec.FieldsMark;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A serialized value as a graph, without any object of its classes. Unlike a stream, a graph can lose a part while other parts
 * still share its content. The grammar is in chapter 6 of the Java Object Serialization Specification.
 */
final class StreamGraph {
    /** The place among the pieces of an item at which the item gets its handle. */
    static final Object HANDLE = new Object();

    private StreamGraph() {}

    /** An object, array, text, class or description of a class. */
    static class Item {
        /** The stored form: single bytes, arrays of bytes, strings, other items, and the {@link #HANDLE}. */
        final List<Object> pieces = new ArrayList<>();
    }

    static final class Text extends Item {
        final String value;

        Text(String value) {
            this.value = value;
        }
    }

    /** The description of a class. */
    static final class Description extends Item {
        /** Null until the description is complete. */
        @Nullable WrittenClass type;
    }

    /** An object that is stored {@linkplain FieldsMark by its fields}. Its pieces are its layout and the values of its fields. */
    static final class Bean extends Item {
        String className = "";
    }

    /** The value of a primitive field, which a {@link Bean} stores as an object. */
    static final class Box extends Item {
        final char typeCode;

        Box(char typeCode, byte[] value) {
            this.typeCode = typeCode;
            pieces.add(value);
        }
    }
}
