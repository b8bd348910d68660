package io.concord.cache.codec.serial;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the collection behind an object that an immutable collection writes in its place. That replacement comes before an {@link
 * ObjectOutputStream} can inspect the collection. Writing and reading the object once more returns the collection.
 */
final class StandIns {
    private static final Set<String> JDK = Set.of("java.util.CollSer", "java.util.EnumSet$SerializationProxy");

    private StandIns() {}

    /** Returns the collection that the object stands for; the object itself if it stands for none. */
    static Object original(Object object, ObjectPool pool) throws IOException {
        return isOne(object.getClass().getName()) ? copied(object, pool) : object;
    }

    private static boolean isOne(String type) {
        return JDK.contains(type)
                || (type.startsWith("com.google.common.collect.") && type.endsWith("SerializedForm"))
                || type.startsWith("kotlin.collections.builders.Serialized");
    }

    private static Object copied(Object object, ObjectPool pool) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var classes = new HashMap<String, Class<?>>();
        try (var out = new Recording(bytes, classes)) {
            out.writeObject(object);
        }
        return pool.originalOf(ByteBuffer.wrap(bytes.toByteArray()), () -> read(bytes.toByteArray(), classes));
    }

    private static Object read(byte[] written, Map<String, Class<?>> classes) throws IOException {
        try (var in = new Replay(written, classes)) {
            return in.readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }

    /** Records the classes of the objects, so that reading them needs no class loader. */
    private static final class Recording extends ObjectOutputStream {
        private final Map<String, Class<?>> classes;

        Recording(ByteArrayOutputStream out, Map<String, Class<?>> classes) throws IOException {
            super(out);
            this.classes = classes;
        }

        @Override
        protected void annotateClass(Class<?> type) {
            classes.put(type.getName(), type);
        }
    }

    private static final class Replay extends ObjectInputStream {
        private final Map<String, Class<?>> classes;

        Replay(byte[] bytes, Map<String, Class<?>> classes) throws IOException {
            super(new ByteArrayInputStream(bytes));
            this.classes = classes;
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws InvalidClassException {
            @Nullable Class<?> type = classes.get(description.getName());
            if (type == null) {
                throw new InvalidClassException(description.getName(), "the class was not written");
            }
            return type;
        }
    }
}
