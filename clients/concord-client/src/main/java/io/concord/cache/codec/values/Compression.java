package io.concord.cache.codec.values;

import io.concord.jcache.api.UndecodableException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Compresses values in the format of zlib (RFC 1950). */
final class Compression {
    private Compression() {}

    static byte[] compress(byte[] bytes) {
        var packed = new ByteArrayOutputStream();
        var deflater = new Deflater(Deflater.BEST_SPEED);
        try (var out = new DeflaterOutputStream(packed, deflater)) {
            out.write(bytes);
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory does not fail", e);
        } finally {
            deflater.end();
        }
        return packed.toByteArray();
    }

    static byte[] expand(byte[] packed, int bytesMax) {
        try (var in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            var bytes = in.readNBytes(bytesMax);
            if (in.read() >= 0) {
                throw new UndecodableException("a compressed value exceeds the limit of " + bytesMax + " bytes");
            }
            return bytes;
        } catch (IOException e) {
            throw new UndecodableException("a compressed value is damaged: " + e.getMessage(), e);
        }
    }
}
