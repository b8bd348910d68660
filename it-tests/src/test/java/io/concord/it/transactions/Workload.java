package io.concord.it.transactions;

import java.util.List;
import java.util.function.Consumer;

/** The kinds of requests in a round. Most workloads have one risk for the cache, so that a failure names its cause. */
public enum Workload {
    OLD_SNAPSHOTS,
    OPEN_ENTITY_MANAGERS,
    OPEN_IN_VIEW,
    RACING_PUTS,
    OWN_CHANGES_AND_ROLLBACKS,
    EVICTIONS_BEFORE_INVOCATION,
    LISTENERS,
    PLAIN_ROLLBACKS,
    EVERYTHING;

    public boolean hasRollbacks() {
        return this == OWN_CHANGES_AND_ROLLBACKS || this == PLAIN_ROLLBACKS || this == EVERYTHING;
    }

    List<Consumer<Requests>> readers() {
        return switch (this) {
            case OLD_SNAPSHOTS -> List.of(Requests::readInSnapshot);
            case OPEN_ENTITY_MANAGERS -> List.of(Requests::readLoadedEntity);
            case OPEN_IN_VIEW -> List.of(Requests::readInView);
            case RACING_PUTS, OWN_CHANGES_AND_ROLLBACKS, EVICTIONS_BEFORE_INVOCATION, LISTENERS ->
                List.of(Requests::read);
            case PLAIN_ROLLBACKS -> List.of(Requests::readAndRollBack);
            case EVERYTHING ->
                List.of(Requests::read, Requests::readInSnapshot, Requests::readLoadedEntity, Requests::readInView);
        };
    }

    List<Consumer<Requests>> writers() {
        return switch (this) {
            case OLD_SNAPSHOTS, OPEN_ENTITY_MANAGERS, OPEN_IN_VIEW, PLAIN_ROLLBACKS -> List.of(Requests::evict);
            case EVICTIONS_BEFORE_INVOCATION -> List.of(Requests::evictFirst);
            case LISTENERS -> List.of(Requests::evictAndListen);
            case RACING_PUTS -> List.of(Requests::put);
            case OWN_CHANGES_AND_ROLLBACKS -> List.of(Requests::changeAndRead);
            case EVERYTHING ->
                List.of(
                        Requests::evict,
                        Requests::put,
                        Requests::changeAndRead,
                        Requests::changeInView,
                        Requests::evictFirst,
                        Requests::evictAndListen);
        };
    }
}
