package io.concord.jcache.hibernate;

import io.concord.cache.codec.keys.SerializedFingerprints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamConstants;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.UUID;
import org.hibernate.cache.internal.BasicCacheKeyImplementation;
import org.hibernate.cache.internal.CacheKeyImplementation;
import org.hibernate.cache.internal.NaturalIdCacheKey;
import org.jspecify.annotations.Nullable;

/**
 * Serializes usual keys faster than the codec, which would cost more than loading the row. The simplest key needs no stream: it is
 * the description of its class, the hash, the role and the id (Java Object Serialization Specification, chapter 6).
 */
final class PlainKeys {
    private static final int STREAM_HEADER_BYTES = 4;
    private static final int TEXT_HEADER_BYTES = 3;
    private static final int TEXT_LENGTH_MAX = 1024;
    private static final BasicCacheKeyImplementation SAMPLE = new BasicCacheKeyImplementation("i", "r", 1);
    private static final byte[] KEY = written(SAMPLE, 0, Integer.BYTES + 2 * (TEXT_HEADER_BYTES + 1));
    private static final byte[] LONG = written(0L, STREAM_HEADER_BYTES, Long.BYTES);
    private static final byte[] INTEGER = written(0, STREAM_HEADER_BYTES, Integer.BYTES);
    private static final byte[] UNIQUE = written(new UUID(0, 0), STREAM_HEADER_BYTES, 2 * Long.BYTES);
    private static final SerializedFingerprints FINGERPRINTS = new SerializedFingerprints(KEY);

    /** False if a later Hibernate has other fields. */
    private static final boolean APPLIES = Arrays.equals(bytes(SAMPLE), written(SAMPLE, 0, 0));

    private PlainKeys() {}

    /** Returns whether an id has only one spelling and one hash. */
    static boolean isPlain(@Nullable Object id) {
        return id instanceof Long || id instanceof Integer || id instanceof String || id instanceof UUID;
    }

    /** Returns null for any other key. */
    static byte @Nullable [] serialized(Object key) {
        if (key instanceof BasicCacheKeyImplementation basic) {
            return APPLIES ? bytes(basic) : null;
        }
        var isCanonical = key instanceof CacheKeyImplementation full
                ? areDistinct(full.getId(), full.getEntityOrRoleName(), full.getTenantId())
                : key instanceof NaturalIdCacheKey natural
                        && areDistinct(natural.getNaturalIdValues(), natural.getEntityName(), natural.getTenantId());
        return isCanonical ? written(key, 0, 0) : null;
    }

    /** Plain serialization is canonical for simple parts of which no two are equal. */
    private static boolean areDistinct(Object id, @Nullable String role, @Nullable String tenant) {
        var parts =
                new ArrayList<@Nullable Object>(Arrays.asList(id instanceof Object[] all ? all : new Object[] {id}));
        parts.add(role);
        parts.add(tenant);
        var seen = new HashSet<Object>();
        for (var part : parts) {
            var value = part instanceof Enum<?> constant ? constant.name() : part;
            if (value != null && !((isPlain(value) || value instanceof LocalDate) && seen.add(value))) {
                return false;
            }
        }
        return true;
    }

    /** Returns the fingerprint of a {@link RowKey}; empty if only its name can tell it. */
    static OptionalInt fingerprint(Object key) {
        var bytes = key instanceof RowKey row && row.form() instanceof BasicCacheKeyImplementation
                ? serialized(row.form())
                : null;
        return bytes == null ? OptionalInt.empty() : FINGERPRINTS.of(bytes);
    }

    private static byte @Nullable [] bytes(BasicCacheKeyImplementation key) {
        var role = bytesOfPart(key.getEntityOrRoleName());
        var id = bytesOfPart(key.getId());
        // A repeated text is written as a reference.
        return role == null || id == null || Arrays.equals(role, id)
                ? null
                : after(KEY, Integer.BYTES + role.length + id.length)
                        .putInt(key.hashCode())
                        .put(role)
                        .put(id)
                        .array();
    }

    private static byte @Nullable [] bytesOfPart(Object part) {
        if (part instanceof Long number) {
            return after(LONG, Long.BYTES).putLong(number).array();
        }
        if (part instanceof Integer number) {
            return after(INTEGER, Integer.BYTES).putInt(number).array();
        }
        if (part instanceof UUID id) {
            return after(UNIQUE, 2 * Long.BYTES)
                    .putLong(id.getLeastSignificantBits())
                    .putLong(id.getMostSignificantBits())
                    .array();
        }
        if (part instanceof String text && text.length() <= TEXT_LENGTH_MAX && isOrdinary(text)) {
            var bytes = text.getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(TEXT_HEADER_BYTES + bytes.length)
                    .put(ObjectStreamConstants.TC_STRING)
                    .putShort((short) bytes.length)
                    .put(bytes)
                    .array();
        }
        return null;
    }

    /** Returns whether the modified UTF-8 of a text is its UTF-8. */
    private static boolean isOrdinary(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == 0 || Character.isSurrogate(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static ByteBuffer after(byte[] description, int dataBytes) {
        return ByteBuffer.allocate(description.length + dataBytes).put(description);
    }

    private static byte[] written(Object sample, int withoutFirst, int withoutLast) {
        var bytes = new ByteArrayOutputStream(512);
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(sample);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Arrays.copyOfRange(bytes.toByteArray(), withoutFirst, bytes.size() - withoutLast);
    }
}
