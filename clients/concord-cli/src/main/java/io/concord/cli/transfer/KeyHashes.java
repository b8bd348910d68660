package io.concord.cli.transfer;

import io.concord.core.format.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;

/** A set of keys that stores only their 64-bit hashes. A collision is very rare, and only keeps an entry that should be pruned. */
final class KeyHashes {
    private final MessageDigest sha256 = Sha256.newDigest();
    private long[] hashes = new long[1024];
    private int size;
    private boolean isSorted;

    void add(String key) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, size + size / 2);
        }
        hashes[size++] = hash(key);
        isSorted = false;
    }

    boolean contains(String key) {
        if (!isSorted) {
            Arrays.sort(hashes, 0, size);
            isSorted = true;
        }
        return Arrays.binarySearch(hashes, 0, size, hash(key)) >= 0;
    }

    private long hash(String key) {
        return ByteBuffer.wrap(sha256.digest(key.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }
}
