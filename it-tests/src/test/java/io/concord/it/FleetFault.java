package io.concord.it;

import io.concord.core.operation.Subscribe;
import io.concord.it.fleet.Cost;
import java.util.Set;

/** A fault of {@link FleetIT}, and the most that it may cost a healthy instance. */
enum FleetFault {
    /** Only the load. If it exceeds a limit, the machine is probably too busy for this test. */
    NONE,
    READERS_KILLED_IN_TURN,
    READER_PAUSED_BEYOND_ITS_LEASE,
    BUSY_WRITER_PAUSED,
    BUSY_WRITER_KILLED,
    WRITER_DIES_IN_COMMIT,
    LEADER_KILLED_WHILE_READER_STOPS,
    LEADER_PAUSED,
    FOLLOWER_PAUSED,
    CLUSTER_DOWN;

    /** The time after the death of a writer until its keys have hits again. */
    static final long HITS_RETURN_MILLIS = 5_000;

    /** The default timeout of the client. */
    static final long TIMEOUT_MILLIS = 5_000;

    private static final long READ_IN_OUTAGE_MILLIS = 500;

    /** The allowance for a busy machine. It is shorter than a lease, so one needless wait for a dead instance exceeds it. */
    private static final long SLACK_MILLIS = 1_500;

    /** About one for each healthy instance. The values that are put in an outage have several times this size. */
    private static final long HEAP_GROWTH_MEGABYTES = 16;

    private static final long UNLIMITED = Long.MAX_VALUE;

    long limit(Cost cost) {
        return switch (cost) {
            case CHANGE_MILLIS -> SLACK_MILLIS + (strikesMembers() ? TIMEOUT_MILLIS : Subscribe.LEASE_MILLIS);
            case READ_MILLIS -> SLACK_MILLIS + (strikesMembers() ? READ_IN_OUTAGE_MILLIS : 0);
            // A transaction holds its connection while its announcement waits for a leader.
            case QUERY_MILLIS -> SLACK_MILLIS + (strikesMembers() ? TIMEOUT_MILLIS : 0);
            // An instance without a lease loads each value, although it has lost none.
            case MILLIS_WITHOUT_HIT -> strikesMembers() ? UNLIMITED : SLACK_MILLIS + HITS_RETURN_MILLIS;
            case CLEARS -> strikesMembers() ? UNLIMITED : mayClear() ? 1 : 0;
            case LOST_VALUES -> mayClear() ? UNLIMITED : 0;
            case HEAP_GROWTH_MEGABYTES -> HEAP_GROWTH_MEGABYTES;
            case FAILURE -> 0;
        };
    }

    private boolean strikesMembers() {
        return Set.of(LEADER_KILLED_WHILE_READER_STOPS, LEADER_PAUSED, FOLLOWER_PAUSED, CLUSTER_DOWN)
                .contains(this);
    }

    private boolean mayClear() {
        return this == BUSY_WRITER_KILLED || this == CLUSTER_DOWN;
    }
}
