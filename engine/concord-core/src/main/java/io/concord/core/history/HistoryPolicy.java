package io.concord.core.history;

import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Limits;
import io.concord.core.model.Namespace;
import java.util.List;

/**
 * The rule for the history of all keys with a prefix. If several policies match a key, the one with the longest prefix applies.
 *
 * @param versions how many versions of each entry to keep, including the newest one; 0 for none, or {@link #ALL_VERSIONS}
 * @param ageMillis how long to keep a version after it was replaced, in the cluster's time; 0 for no limit
 */
public record HistoryPolicy(Scope scope, int versions, long ageMillis) {
    public static final int ALL_VERSIONS = Integer.MAX_VALUE;

    /** The policies of a store that begins to keep history. */
    public static final List<HistoryPolicy> DEFAULTS = List.of(
            new HistoryPolicy(Scope.prefix(Namespace.DEFAULT, "config/"), 100, 0),
            new HistoryPolicy(Scope.prefix(Namespace.DEFAULT, "flags/"), 100, 0));

    public HistoryPolicy {
        if (!scope.isPrefix() || versions < 0) {
            throw new InvalidValueException("a history policy has " + versions + " versions for the " + scope
                    + "; it needs a prefix and at least 0 versions");
        }
        if (ageMillis != 0) {
            Limits.requireTtl("age of a history policy", ageMillis);
        }
    }

    public boolean keeps() {
        return versions > 0;
    }
}
