package io.concord.jcache.codec;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Encloses an object that is stored by its fields. The names of this class and its component are part of the stored format.
 *
 * <p>The stream has a {@link Begin}, the class, its layout or the name of a constant, the value of each field, and a mark
 * with the number of the object. The latter alone refers to an object that has begun earlier. A replacement with {@code
 * readResolve} would be simpler, but cannot be part of a cycle, which entities usually are.
 */
public record FieldsMark(int number) implements Serializable {

    private static final long serialVersionUID = 1;

    /** A stream that can read an object by its fields. */
    public interface Input {
        Object byFields() throws IOException;
    }

    /** Reads everything up to the closing mark. It must have no {@code writeObject}, or the JDK would end its data before that. */
    public static final class Begin implements Serializable {
        private static final long serialVersionUID = 1;

        private transient @Nullable Object object;

        private void readObject(ObjectInputStream in) throws IOException {
            if (!(in instanceof Input value)) {
                throw new IOException("only a value can have an object that is stored by its fields");
            }
            object = value.byFields();
        }

        private @Nullable Object readResolve() {
            return object;
        }
    }
}
