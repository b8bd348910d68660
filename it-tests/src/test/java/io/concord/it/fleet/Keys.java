package io.concord.it.fleet;

import io.concord.it.fleet.Instance.Commit;
import java.util.List;

/** The rows of the table, by their use. */
final class Keys {
    /** The keys below this one change all the time. */
    static final int CHANGING = 6;

    /** Only a dying writer changes this key, so no later eviction hides a lost one. */
    static final int OF_DYING_WRITER = CHANGING;

    static final int CONSTANT = OF_DYING_WRITER + 1;

    /** Each instance keeps reading the keys below this one. */
    static final int WATCHED = CONSTANT + 1;

    /** The keys from {@link #WATCHED} to this one are constant, and are read only between faults. */
    static final int FIRST_OF_BURSTS = WATCHED + 20;

    /** Only victims change the keys from this one on, so no healthy instance's eviction hides a lost one. */
    static final int FIRST_OF_VICTIMS = FIRST_OF_BURSTS + 1_000;

    private static final List<Commit> COMMITS = List.of(Commit.values());

    static final int ALL = FIRST_OF_VICTIMS + 2 * COMMITS.size();

    private Keys() {}

    /** Each kind of write has its own key, so a stale read shows which kind has failed. */
    static int ofVictim(OnUnavailable setting, Commit commit) {
        return FIRST_OF_VICTIMS + (setting == OnUnavailable.MISS ? 0 : COMMITS.size()) + COMMITS.indexOf(commit);
    }
}
