package io.concord.jcache.operation;

import io.concord.cache.cluster.Step;

/**
 * The decision of an operation about an entry, given its state.
 *
 * @param step the change to make if the entry is still in that state
 * @param result the result of the operation after that step
 */
public record Decision<R>(Step step, R result) {
    public static <R> Decision<R> leave(R result) {
        return new Decision<>(Step.leave(), result);
    }
}
