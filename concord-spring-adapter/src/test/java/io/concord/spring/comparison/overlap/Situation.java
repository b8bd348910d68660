package io.concord.spring.comparison.overlap;

/** The distance of the writer from the leader, and the state of a third instance during each update. Only with local values
 * does a writer wait for the third instance. */
public enum Situation {
    NEAR_WRITER,
    FAR_WRITER,
    /** The writer is far. The third instance confirms the update only after other callers have read the new row. */
    SLOW_THIRD,
    /** The writer is far. The third instance is silent until it has lost its lease and the update has returned. */
    DEAD_THIRD;

    boolean delaysWriter() {
        return this == SLOW_THIRD || this == DEAD_THIRD;
    }
}
