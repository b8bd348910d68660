package io.concord.it.versions;

import io.concord.it.versions.VersionCall.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks calls on keys that start at version 0, and whose writes take effect in the order of their versions. That order makes
 * sorting enough, also for millions of calls (Lamport, On Interprocess Communication, 1986). Thread-safe.
 */
public final class VersionHistory {
    private static final int EXAMPLES_MAX = 3;

    private final Map<Integer, List<VersionCall>> byKey = new TreeMap<>();
    private final Map<Integer, Long> writes = new HashMap<>();

    public synchronized void add(VersionCall call) {
        byKey.computeIfAbsent(call.key(), key -> new ArrayList<>()).add(call);
        if (call.kind() == Kind.WRITTEN) {
            writes.merge(call.key(), 1L, Long::sum);
        }
    }

    public synchronized long size() {
        return byKey.values().stream().mapToLong(List::size).sum();
    }

    /** Returns the number of acknowledged writes of a key. */
    public synchronized long writes(int key) {
        return writes.getOrDefault(key, 0L);
    }

    public synchronized long count(Kind kind) {
        return byKey.values().stream().flatMap(calls -> only(calls, kind)).count();
    }

    /** Returns examples of reads whose version had been replaced or rolled back before they began. */
    public List<String> staleReads() {
        return examples(VersionHistory::stale);
    }

    /** Like {@link #staleReads}, without the reads that began before this time. */
    public List<String> staleReadsSince(long nanos) {
        return examples(calls -> stale(calls.stream()
                .filter(call -> call.kind() != Kind.READ || call.began() >= nanos)
                .toList()));
    }

    private static Stream<String> stale(List<VersionCall> calls) {
        return Stream.concat(overtaken(calls, Kind.WRITTEN), rolledBack(calls));
    }

    /** Returns examples of calls that contradict linearizability. */
    public List<String> notLinearizable() {
        return examples(calls -> Stream.concat(overtaken(calls, Kind.WRITTEN, Kind.READ), unexplained(calls)));
    }

    private synchronized List<String> examples(Function<List<VersionCall>, Stream<String>> check) {
        return byKey.values().stream()
                .flatMap(calls -> check.apply(calls).limit(EXAMPLES_MAX))
                .toList();
    }

    /** Finds calls that began after a call of the given kinds had ended, and belong before it. */
    private static Stream<String> overtaken(List<VersionCall> calls, Kind... kinds) {
        var newestByEnd = new TreeMap<Long, VersionCall>();
        only(calls, kinds).sorted(Comparator.comparingLong(VersionCall::ended)).forEachOrdered(call -> {
            if (newestByEnd.isEmpty()
                    || call.version() > newestByEnd.lastEntry().getValue().version()) {
                newestByEnd.put(call.ended(), call);
            }
        });
        return only(calls, Kind.READ, Kind.WRITTEN).mapMulti((call, found) -> {
            var newest = newestByEnd.lowerEntry(call.began());
            long before = call.kind() == Kind.READ ? call.version() : call.version() - 1;
            if (newest != null && before < newest.getValue().version()) {
                found.accept(call + " began after " + newest.getValue());
            }
        });
    }

    private static Stream<String> rolledBack(List<VersionCall> calls) {
        var ends = only(calls, Kind.ROLLED_BACK).collect(Collectors.toMap(VersionCall::version, VersionCall::ended));
        return only(calls, Kind.READ)
                .filter(read -> read.began() > ends.getOrDefault(read.version(), Long.MAX_VALUE))
                .map(read -> read + " began after the rollback");
    }

    private static Stream<String> unexplained(List<VersionCall> calls) {
        var beginnings = only(calls, Kind.WRITTEN, Kind.INDETERMINATE)
                .collect(Collectors.toMap(VersionCall::version, VersionCall::began, Math::min));
        var written = new HashSet<Long>();
        return Stream.concat(
                only(calls, Kind.WRITTEN)
                        .filter(write -> !written.add(write.version()))
                        .map(write -> write + " repeats a version"),
                only(calls, Kind.READ)
                        .filter(read -> read.version() != 0
                                && read.ended() < beginnings.getOrDefault(read.version(), Long.MAX_VALUE))
                        .map(read -> read + " ended before any write of its version"));
    }

    private static Stream<VersionCall> only(List<VersionCall> calls, Kind... kinds) {
        var wanted = List.of(kinds);
        return calls.stream().filter(call -> wanted.contains(call.kind()));
    }
}
