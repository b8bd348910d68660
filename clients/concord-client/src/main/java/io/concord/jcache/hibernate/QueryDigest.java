package io.concord.jcache.hibernate;

import io.concord.core.format.Sha256;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Modifier;
import java.security.DigestOutputStream;
import java.util.Base64;
import java.util.Collection;
import org.hibernate.cache.spi.QueryKey;
import org.jspecify.annotations.Nullable;

/** Names a query by a digest of its SQL, limits, tenant, parameters and filters, without Hibernate's stored hash codes. */
final class QueryDigest {
    private QueryDigest() {}

    /** Returns the digest as text, or the key itself if it cannot be serialized. */
    static Object of(QueryKey key) {
        var digest = Sha256.newDigest();
        try (var out = new ObjectOutputStream(new DigestOutputStream(OutputStream.nullOutputStream(), digest))) {
            write(key, out);
        } catch (IOException | IllegalAccessException | RuntimeException | StackOverflowError reportedByTheCache) {
            return key;
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(digest.digest());
    }

    private static void write(@Nullable Object value, ObjectOutputStream out)
            throws IOException, IllegalAccessException {
        if (value instanceof QueryKey || value instanceof QueryKey.ParameterBindingsMemento) {
            for (var field : value.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getName().equals("hashCode")) {
                    field.setAccessible(true);
                    write(field.get(value), out);
                }
            }
        } else if (value instanceof Object[] elements) {
            out.writeInt(elements.length);
            for (var element : elements) {
                write(element, out);
            }
        } else if (value instanceof Collection<?> elements && StableHashes.isOfJdk(value.getClass())) {
            write(elements.toArray(), out);
        } else {
            out.writeObject(value);
            if (value != null
                    && !(value instanceof Enum)
                    && !(value instanceof Record)
                    && !StableHashes.isOfJdk(value.getClass())) {
                // Its equals may compare fields that are not serialized.
                out.writeInt(value.hashCode());
            }
            // Otherwise the bytes would show which parameters are the same object.
            out.reset();
        }
    }
}
