package io.concord.raft.consensus;

import io.concord.core.format.FormatLevel;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The highest format level that each member has announced. A member that has announced none runs a release without format levels,
 * which reads only the first one.
 */
final class FormatLevels {
    private final Map<String, Integer> announced = new HashMap<>();

    FormatLevels(Self self) {
        announced(self.id(), self.formatLevel());
    }

    void announced(String id, int level) {
        announced.put(id, level);
    }

    int of(String id) {
        return announced.getOrDefault(id, FormatLevel.FIRST);
    }

    /** Returns why a member must neither be listened to nor get any entries; null if it reads what the cluster writes. */
    @Nullable String refusal(Membership membership, String id) {
        return of(id) >= membership.formatLevel()
                ? null
                : "member '" + id + "' reads formats up to level " + of(id) + ", but the cluster is at level "
                        + membership.formatLevel() + ". Upgrade '" + id + "' to the release of the other members";
    }
}
