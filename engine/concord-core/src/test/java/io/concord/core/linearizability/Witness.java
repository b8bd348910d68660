package io.concord.core.linearizability;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The committed log. It tells what became of writes with an unknown outcome, because it contains exactly the writes that were
 * applied and made a revision.
 */
public final class Witness {
    /** A put, or a delete of an existing entry, that the store applied. */
    public record AppliedWrite(String requestId, String key, long revision) {}

    private final List<AppliedWrite> writes;
    private final Map<String, AppliedWrite> byRequest = new HashMap<>();

    public Witness(List<AppliedWrite> writes) {
        this.writes = List.copyOf(writes);
        writes.forEach(write -> byRequest.putIfAbsent(write.requestId(), write));
    }

    /** Returns the writes in the order of the log. */
    public List<AppliedWrite> writes() {
        return writes;
    }

    /** Returns the first write in the log with this request id. */
    public Optional<AppliedWrite> find(String requestId) {
        return Optional.ofNullable(byRequest.get(requestId));
    }
}
