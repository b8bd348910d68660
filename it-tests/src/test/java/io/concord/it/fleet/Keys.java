package io.concord.it.fleet;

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

    static final int ALL = FIRST_OF_BURSTS + 1_000;

    private Keys() {}
}
