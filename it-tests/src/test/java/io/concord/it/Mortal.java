package io.concord.it;

import io.concord.core.linearizability.Action;
import io.concord.core.linearizability.Operation;
import io.concord.core.linearizability.Result;
import io.concord.core.linearizability.Witness;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Entries that are always written with the same TTL. In a recorded history, the expiry of an entry is a deletion that begins one
 * TTL after its put was invoked. The check of the history therefore finds an entry that expired too early.
 */
record Mortal(String prefix, Duration ttl) {

    boolean isKey(String key) {
        return key.startsWith(prefix);
    }

    /** Returns the deletions for all expiries in the log. */
    List<Operation> ends(List<Operation> operations, CommittedLog log) {
        var writers = writers(operations, log.witness());
        return log.expired().stream().map(end -> end(end, writers)).toList();
    }

    private Operation end(CommittedLog.Expired end, Map<Long, Operation> writers) {
        var writer = writers.get(end.writtenRevision());
        if (writer == null || !isKey(writer.key())) {
            throw new AssertionError("the log lets an entry expire that was not put to: " + end);
        }
        return new Operation(
                "concord",
                end.key(),
                Action.delete(),
                end.requestId(),
                writer.invoked() + ttl.toNanos(),
                Operation.NEVER,
                new Result.Deleted(true, end.revision()));
    }

    /** Returns the puts by the revision that they created, as far as the log contains them. */
    private static Map<Long, Operation> writers(List<Operation> operations, Witness witness) {
        var writers = new HashMap<Long, Operation>();
        for (var operation : operations) {
            witness.find(operation.requestId()).ifPresent(applied -> writers.put(applied.revision(), operation));
        }
        return writers;
    }
}
