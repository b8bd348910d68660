package io.concord.core.linearizability;

import java.util.LinkedHashMap;
import java.util.Map;

/** Counts the answered operations of a run. A run in which clients mostly stood still proves nothing. */
public final class Load {
    private Load() {}

    /**
     * Fails unless at least {@code operationsMin} operations were answered in every phase.
     *
     * @throws AssertionError that names each phase with too few
     */
    public static void requireAnswered(History history, int operationsMin) {
        var tooFew = new LinkedHashMap<>(answeredByPhase(history));
        tooFew.values().removeIf(answered -> answered >= operationsMin);
        if (history.phases().isEmpty() || !tooFew.isEmpty()) {
            throw new AssertionError("A run with too little load does not count: fewer than " + operationsMin
                    + " operations were answered in " + (tooFew.isEmpty() ? "no phase at all" : tooFew));
        }
    }

    /** Returns the number of answered operations in each phase. */
    public static Map<String, Long> answeredByPhase(History history) {
        var phases = history.phases();
        var operations = history.operations();
        var answered = new LinkedHashMap<String, Long>();
        for (var i = 0; i < phases.size(); i++) {
            var from = phases.get(i).from();
            var to = i + 1 < phases.size() ? phases.get(i + 1).from() : Operation.NEVER;
            var count = operations.stream()
                    .filter(Operation::isAnswered)
                    .filter(operation -> operation.returned() >= from && operation.returned() < to)
                    .count();
            answered.merge(phases.get(i).name(), count, Long::sum);
        }
        return answered;
    }
}
