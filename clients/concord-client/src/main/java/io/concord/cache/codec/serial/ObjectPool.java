package io.concord.cache.codec.serial;

import io.concord.jcache.codec.Elements;
import java.io.Externalizable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first of the objects in a key that have the same bytes, and the bytes and elements of each object. Nothing is
 * therefore written twice, however deep it is nested. Not thread-safe.
 */
final class ObjectPool {
    /** Marks an object that is being written. The bytes of a written object are never empty. */
    private static final ByteBuffer NONE_YET = ByteBuffer.allocate(0);

    private final IdentityHashMap<Object, ByteBuffer> bytes = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Elements> elements = new IdentityHashMap<>();
    private final Map<ByteBuffer, Object> first = new HashMap<>();
    private final Map<ByteBuffer, Object> originals = new HashMap<>();

    /** Null unless the key is regular. */
    private final @Nullable Map<List<Object>, Object> byEquals;

    /** @param isRegular whether the key has no cycle, and its parts have the same bytes exactly if they are equal */
    ObjectPool(boolean isRegular) {
        this.byEquals = isRegular ? new HashMap<>() : null;
    }

    /** Writes an object on its own. */
    interface Alone {
        ByteBuffer bytesOf(Object object) throws IOException;
    }

    /** Splits a collection into its elements; returns null for any other object. */
    interface Taken {
        @Nullable Elements apart(Object object) throws IOException;
    }

    /** Reads the object that was written. */
    interface Reader {
        Object read() throws IOException;
    }

    Object oneLike(Object object, Alone alone) throws IOException {
        // Times are written by a stand-in without equals. Other objects without equals are parts of an object that has
        // one.
        if (byEquals != null && !(object instanceof Externalizable) && !isPrimitiveArray(object)) {
            return byEquals.computeIfAbsent(List.of(object.getClass(), object), any -> object);
        }
        return first.computeIfAbsent(bytesOf(object, alone), any -> object);
    }

    private static boolean isPrimitiveArray(Object object) {
        return object.getClass().isArray() && !(object instanceof Object[]);
    }

    /** Returns the bytes that an object has on its own. */
    ByteBuffer bytesOf(Object object, Alone alone) throws IOException {
        var known = bytes.get(object);
        if (known == null) {
            bytes.put(object, NONE_YET);
            known = alone.bytesOf(object);
            bytes.put(object, known);
        } else if (!known.hasRemaining()) {
            throw new CacheException("it contains itself");
        }
        return known;
    }

    /** Returns the same instance for the same collection; null if the object is not a collection. */
    @Nullable Elements elementsOf(Object collection, Taken taken) throws IOException {
        var known = elements.get(collection);
        if (known == null) {
            known = taken.apart(collection);
            if (known != null) {
                elements.put(collection, known);
            }
        }
        return known;
    }

    /** Returns the same object for the same bytes. */
    Object originalOf(ByteBuffer written, Reader reader) throws IOException {
        var known = originals.get(written);
        if (known == null) {
            known = reader.read();
            originals.put(written, known);
        }
        return known;
    }
}
