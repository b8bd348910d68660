package io.concord.core.state;

import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * An immutable queue of elements with consecutive numbers. A change returns a new queue and leaves the old one as it was. The
 * elements are in chunks of 32. A change copies the oldest or the newest chunk; the full chunks between them are in a tree, which
 * changes only once for 32 elements.
 */
final class PersistentQueue<V> implements Iterable<V> {
    private static final int CHUNK = 32;
    private static final Object[] NOTHING = {};

    private final long first;
    private final long next;
    /** The chunk of the oldest element; empty if that element is in {@code tail}, or if there is none. */
    private final Object[] head;
    /** The chunks between {@code head} and {@code tail} by their numbers. */
    private final PersistentMap<Long, Object[]> middle;
    /** The chunk of the newest element. It ends with that element. */
    private final Object[] tail;

    private PersistentQueue(long first, long next, Object[] head, PersistentMap<Long, Object[]> middle, Object[] tail) {
        this.first = first;
        this.next = next;
        this.head = head;
        this.middle = middle;
        this.tail = tail;
    }

    /**
     * Returns an empty queue.
     *
     * @param first the number of the first element that will be added, not negative
     */
    static <V> PersistentQueue<V> startingAt(long first) {
        return new PersistentQueue<>(first, first, NOTHING, PersistentMap.empty(), NOTHING);
    }

    boolean isEmpty() {
        return first == next;
    }

    int size() {
        return (int) (next - first);
    }

    /** Returns the number of the oldest element; that of the next element if the queue is empty. */
    long first() {
        return first;
    }

    /** Returns the number that the next element will have. */
    long next() {
        return next;
    }

    V oldest() {
        return get(first);
    }

    /**
     * Returns the element with a number.
     *
     * @throws NoSuchElementException if the queue does not contain it
     */
    V get(long number) {
        if (number < first || number >= next) {
            throw new NoSuchElementException(
                    "the queue has " + first + " to " + (next - 1) + "; there is no element " + number);
        }
        return element(chunk(chunkOf(number)), number);
    }

    /** Returns the queue with one more element, whose number is {@link #next}. */
    PersistentQueue<V> add(V value) {
        int slot = slotOf(next);
        if (slot > 0 && !isEmpty()) {
            return new PersistentQueue<>(first, next + 1, head, middle, with(tail, slot, value));
        }
        var begun = with(NOTHING, slot, value);
        if (isEmpty()) {
            return new PersistentQueue<>(first, next + 1, NOTHING, middle, begun);
        }
        return hasHead()
                ? new PersistentQueue<>(first, next + 1, head, middle.put(chunkOf(next - 1), tail), begun)
                : new PersistentQueue<>(first, next + 1, tail, middle, begun);
    }

    /**
     * Returns the queue without its oldest element.
     *
     * @throws NoSuchElementException if the queue is empty
     */
    PersistentQueue<V> withoutOldest() {
        if (isEmpty()) {
            throw new NoSuchElementException("the queue is empty");
        }
        long rest = first + 1;
        if (rest == next) {
            return startingAt(rest);
        }
        if (!hasHead()) {
            return new PersistentQueue<>(rest, next, NOTHING, middle, without(tail, slotOf(first)));
        }
        if (slotOf(rest) > 0) {
            return new PersistentQueue<>(rest, next, without(head, slotOf(first)), middle, tail);
        }
        long chunk = chunkOf(rest);
        return chunk == chunkOf(next - 1)
                ? new PersistentQueue<>(rest, next, NOTHING, middle, tail)
                : new PersistentQueue<>(rest, next, chunk(chunk), middle.remove(chunk), tail);
    }

    /** Iterates from the oldest to the newest element. */
    @Override
    public Iterator<V> iterator() {
        return from(first);
    }

    /** Returns the elements from a number on, which must be at least {@link #first}; none if the number is in the future. */
    Iterator<V> from(long number) {
        return new Iterator<>() {
            private long at = number;
            private Object[] chunk = NOTHING;

            @Override
            public boolean hasNext() {
                return at < next;
            }

            @Override
            public V next() {
                if (!hasNext()) {
                    throw new NoSuchElementException("there are no more elements");
                }
                if (at == number || slotOf(at) == 0) {
                    chunk = chunk(chunkOf(at));
                }
                return element(chunk, at++);
            }
        };
    }

    private boolean hasHead() {
        return chunkOf(first) != chunkOf(next - 1);
    }

    private Object[] chunk(long number) {
        if (number == chunkOf(next - 1)) {
            return tail;
        }
        var whole = number == chunkOf(first) ? head : middle.get(number);
        if (whole == null) {
            throw new IllegalStateException("there is no chunk " + number);
        }
        return whole;
    }

    // Justification: the chunks hold only elements of type V.
    @SuppressWarnings("unchecked")
    private V element(Object[] chunk, long number) {
        return (V) chunk[slotOf(number)];
    }

    private static Object[] with(Object[] chunk, int slot, Object value) {
        var copy = Arrays.copyOf(chunk, slot + 1);
        copy[slot] = value;
        return copy;
    }

    /** Clears the slot of a removed element, so that the element can be garbage-collected. */
    // Justification: slots before the first element are never read.
    @SuppressWarnings("NullAway")
    private static Object[] without(Object[] chunk, int slot) {
        var copy = chunk.clone();
        copy[slot] = null;
        return copy;
    }

    private static long chunkOf(long number) {
        return number / CHUNK;
    }

    private static int slotOf(long number) {
        return (int) (number % CHUNK);
    }
}
