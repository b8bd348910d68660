package io.concord.cache.near;

/** The fingerprints of recently removed keys: the ghost queue of S3-FIFO, without an object for each. A collision forgets the older key. */
final class RemovedKeys {
    private static final int COUNT_MAX = 1 << 24;

    /** A slot has the number of a removal in its high half, and the fingerprint in its low half. An empty one is 0. */
    private long[] slots = new long[64];

    private int removals;
    private int remembered;

    /** @param countMax how many of the last removals are remembered from now on */
    void add(int fingerprint, int countMax) {
        remembered = Math.min(remembered + 1, Math.min(countMax, COUNT_MAX));
        if (remembered > slots.length / 3) {
            grow();
        }
        removals++;
        slots[index(fingerprint)] = ((long) removals << Integer.SIZE) | Integer.toUnsignedLong(fingerprint);
    }

    /** Forgets a fingerprint. Returns whether it was remembered. */
    boolean remove(int fingerprint) {
        long slot = slots[index(fingerprint)];
        if (slot == 0 || (int) slot != fingerprint) {
            return false;
        }
        slots[index(fingerprint)] = 0;
        return removals - (int) (slot >> Integer.SIZE) < remembered;
    }

    private void grow() {
        var old = slots;
        slots = new long[2 * old.length];
        for (long slot : old) {
            if (slot != 0) {
                slots[index((int) slot)] = slot;
            }
        }
    }

    private int index(int fingerprint) {
        return (fingerprint ^ (fingerprint >>> 16)) & (slots.length - 1);
    }
}
