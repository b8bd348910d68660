package io.concord.jcache.result;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Evicts entries that may be built from each other, in an unknown order. During a round, a reader can rebuild an evicted page from
 * a price that is not yet evicted. But the price is right after that round, and so the page is right after the next one. A chain
 * of n entries needs n rounds. This relies only on the promise for one key, so it holds for any mix of stores.
 */
final class EvictionRounds {
    /** The longest chain that is covered. It keeps the cost of a large transaction linear. */
    static final int CHAIN_MAX = 8;

    /** Keeps a round from filling the queue of the connection. */
    private static final int WINDOW = 256;

    private EvictionRounds() {}

    static int neededFor(int entries) {
        return Math.min(entries, CHAIN_MAX);
    }

    /** Starts each round when the one before has ended. Stops after a failure. */
    static <T> CompletionStage<?> run(int rounds, List<T> entries, Function<T, CompletionStage<?>> write) {
        CompletionStage<?> ended = Stages.DONE;
        for (int round = 0; round < rounds; round++) {
            for (int from = 0; from < entries.size(); from += WINDOW) {
                var window = entries.subList(from, Math.min(from + WINDOW, entries.size()));
                ended = ended.thenCompose(before -> Stages.all(window, write));
            }
        }
        return ended;
    }
}
