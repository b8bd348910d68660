package io.concord.jdbc;

import io.concord.cache.adapter.sql.Words;
import java.util.Set;

/**
 * The meaning of some SQL for the caches. A partition counts as its root table.
 *
 * @param reads the followed tables that it may read
 * @param obstacle why a load that runs it cannot be cached; empty if it can
 * @param writes the followed tables that it may change, or {@link #EVERY_TABLE} and {@link #CATALOG}
 * @param unlistedWrites the {@linkplain Relations ids} of the other tables that it may change. Another instance may follow them
 * @param unseenWrite why it changes every table; empty if it does not
 * @param names the simple names that can be tables, also in the views and routines that it uses
 * @param mayWrite whether it names a table to write, or calls a routine that is allowed to write
 * @param needsSearchPath whether it reads a name that is followed in some schemas only
 */
record Effect(
        Set<String> reads,
        String obstacle,
        Set<String> writes,
        Set<String> unlistedWrites,
        String unseenWrite,
        Set<String> names,
        boolean mayWrite,
        boolean needsSearchPath,
        Words words) {
    static final String EVERY_TABLE = "*";
    static final String CATALOG = "*catalog";

    boolean has(Words.Trait trait) {
        return words.traits.contains(trait);
    }

    /** Returns the effect for a catalog that may lack a new view, routine, trigger or cascade. */
    Effect inDoubt() {
        return !mayWrite || writes.contains(EVERY_TABLE)
                ? this
                : new Effect(reads, obstacle, Set.of(EVERY_TABLE), Set.of(), "", names, true, needsSearchPath, words);
    }

    /** @param usualObstacle the obstacle with the usual search path */
    Effect dependingOnSearchPath(String usualObstacle) {
        return new Effect(reads, usualObstacle, writes, unlistedWrites, unseenWrite, names, mayWrite, true, words);
    }
}
