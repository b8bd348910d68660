package io.concord.jdbc;

import io.concord.cache.internal.sql.Words;
import java.util.Set;

/**
 * The meaning of some SQL for the caches. A partition counts as its root table.
 *
 * @param reads the followed tables that it may read
 * @param obstacle why a load that runs it cannot be cached; empty if it can
 * @param writes the followed tables that it may change, or {@link #EVERY_TABLE} and {@link #CATALOG}
 * @param unlistedWrites the other tables that it may change, with all of their partitions. Another instance may follow them
 * @param unseenWrite why it changes every table; empty if it does not
 */
record Effect(
        Set<String> reads,
        String obstacle,
        Set<String> writes,
        Set<String> unlistedWrites,
        String unseenWrite,
        Words words) {
    static final String EVERY_TABLE = "*";
    static final String CATALOG = "*catalog";

    boolean has(Words.Trait trait) {
        return words.traits.contains(trait);
    }

    /** Returns the effect for a catalog that may lack a new view, trigger or cascade. */
    Effect inDoubt() {
        return words.targets.isEmpty() || writes.contains(EVERY_TABLE)
                ? this
                : new Effect(reads, obstacle, Set.of(EVERY_TABLE), Set.of(), "", words);
    }
}
