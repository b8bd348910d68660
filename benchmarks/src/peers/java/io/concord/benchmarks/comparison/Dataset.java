package io.concord.benchmarks.comparison;

import io.concord.client.ConcordException;
import io.concord.client.Entries;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Entries whose values follow from their keys and versions, so that a small heap can write and verify gigabytes. */
final class Dataset {
    static final int KEY_BYTES = 16;
    private static final int BATCH = 500;
    private static final int BATCHES_IN_FLIGHT = 4;
    private static final int RETRIES = 5;

    interface Writer {
        CompletableFuture<?> put(String key, byte[] value);
    }

    private final int[] versions;
    private final int valueBytes;
    private final AtomicLong puts = new AtomicLong();

    Dataset(long bytes, int valueBytes) {
        this.versions = new int[Math.toIntExact(bytes / valueBytes)];
        this.valueBytes = valueBytes;
    }

    int entries() {
        return versions.length;
    }

    long puts() {
        return puts.get();
    }

    /** Writes the next version of an entry. Only one thread at a time may write each entry. */
    CompletableFuture<?> put(Writer writer, int entry) {
        puts.incrementAndGet();
        versions[entry]++;
        return writer.put(key(entry), value(entry));
    }

    void fill(Writer writer) {
        write(writer, 0, entries(), () -> false);
    }

    void overwriteUntil(Writer writer, BooleanSupplier done) {
        write(writer, 0, Integer.MAX_VALUE, done);
    }

    /** Writes a range of entries, which wraps around, unless it is done earlier. */
    void write(Writer writer, int from, int to, BooleanSupplier done) {
        inBatches(from, to, done, entry -> put(writer, entry));
    }

    /** Throws unless the store has exactly these entries, each with its last value. */
    void verify(Entries<byte[]> store) {
        long count = store.count("");
        if (count != entries()) {
            throw new IllegalStateException("the store has " + count + " entries instead of " + entries());
        }
        inBatches(
                0,
                entries(),
                () -> false,
                entry -> store.getAsync(key(entry)).thenAccept(found -> {
                    if (found.isEmpty() || !Arrays.equals(found.get().bytes(), value(entry))) {
                        throw new IllegalStateException(
                                key(entry) + " does not have the value of its put " + versions[entry]);
                    }
                }));
    }

    private void inBatches(int from, int to, BooleanSupplier done, IntFunction<CompletableFuture<?>> call) {
        var inFlight = new ArrayDeque<Runnable>();
        for (int first = from; first < to && !done.getAsBoolean(); first += BATCH) {
            inFlight.add(send(first, Math.min(to, first + BATCH), call, RETRIES));
            if (inFlight.size() == BATCHES_IN_FLIGHT) {
                inFlight.remove().run();
            }
        }
        inFlight.forEach(Runnable::run);
    }

    /** Returns a task that waits for the batch. It retries, because the client's timeout is at most a minute. */
    private Runnable send(int from, int to, IntFunction<CompletableFuture<?>> call, int retries) {
        var answers = CompletableFuture.allOf(IntStream.range(from, to)
                .map(position -> position % entries())
                .mapToObj(call)
                .toArray(CompletableFuture<?>[]::new));
        return () -> {
            try {
                answers.join();
            } catch (CompletionException e) {
                if (retries == 0 || !(e.getCause() instanceof ConcordException)) {
                    throw e;
                }
                System.err.println("Retrying a batch: " + e.getCause());
                send(from, to, call, retries - 1).run();
            }
        };
    }

    private static String key(int entry) {
        return "entry-" + (1_000_000_000 + entry);
    }

    private byte[] value(int entry) {
        var random = new SplittableRandom(((long) versions[entry] << Integer.SIZE) + entry);
        var value = ByteBuffer.allocate(valueBytes);
        while (value.remaining() >= Long.BYTES) {
            value.putLong(random.nextLong());
        }
        return value.array();
    }
}
