package io.concord.core.operation;

import io.concord.core.model.Namespace;

/**
 * The data that a relayed cache still has from its time with shared values.
 *
 * @param entries whether a writer must also remove the shared entry of each key that it evicts
 * @param marks whether a reader must still look at the {@linkplain io.concord.core.model.CacheKeys#MARK_PREFIX marks}
 */
public record Leftovers(boolean entries, boolean marks) {
    public static final Leftovers NONE = new Leftovers(false, false);
    public static final Leftovers ALL = new Leftovers(true, true);

    /** Ends the name of a client that follows these rules. The name is the only member of a subscription that every release stores. */
    public static final String CLIENT_SUFFIX = "+";

    /** Returns the sentence that tells an operator how to remove the entries. */
    public static String remedy(Namespace cache) {
        return "If no application needs them, run: concord cache evict " + cache.forShell() + " --all";
    }

    public boolean exist() {
        return entries || marks;
    }
}
