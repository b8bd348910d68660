package io.concord.jcache.hibernate;

import io.concord.cache.codec.reflect.CanonicalKey;
import io.concord.core.format.Sha256;
import io.concord.jcache.api.UnsupportedKeyException;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Modifier;
import java.security.DigestOutputStream;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import org.hibernate.cache.spi.QueryKey;
import org.jspecify.annotations.Nullable;

/**
 * Names a query by a digest of its SQL, limits, tenant, parameters and filters, without Hibernate's stored hash codes. A local hit
 * needs no name. Equal queries can have two names, which is harmless, because no change evicts a query by its name.
 */
record QueryDigest(QueryKey key) implements CanonicalKey {
    @Override
    public byte @Nullable [] serialized() {
        return null;
    }

    @Override
    public List<Object> aliases() {
        return List.of();
    }

    @Override
    public Object form() {
        var digest = Sha256.newDigest();
        try (var out = new ObjectOutputStream(new DigestOutputStream(OutputStream.nullOutputStream(), digest))) {
            write(key, out);
        } catch (IOException | IllegalAccessException | RuntimeException | StackOverflowError e) {
            throw new UnsupportedKeyException("a parameter of a query cannot be serialized: " + e, e);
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
