package io.concord.cache.operation;

import io.concord.cache.internal.DirectMisses;

/** The state that the calls of one cache share in this instance. */
public final class OperationState {
    final DirectMisses misses = new DirectMisses();
    final Loading.UnderWay loads = new Loading.UnderWay();
    final UpdateQueues updates = new UpdateQueues();
    final StaleEntries stale = new StaleEntries();
}
