package io.concord.core.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a history could come from a single store that carries out one operation at a time, each between its invocation
 * and its return (Herlihy and Wing 1990), and whether its revisions respect real time across keys. Keys start absent. The expiry
 * of an entry is recorded as a delete of its own, which begins when the entry may expire and never has to return. The result
 * depends only on the history.
 */
public final class LinearizabilityChecker {
    private static final int BACKGROUND_WRITES_MAX = 3;

    private LinearizabilityChecker() {}

    /** Returns the violations in a history. Operations with an unknown outcome may have happened or not. */
    public static List<Violation> check(List<Operation> operations) {
        return checked(operations, null);
    }

    /** Returns the violations in a history, given the writes that the store has applied. */
    public static List<Violation> check(List<Operation> operations, Witness witness) {
        return checked(operations, witness);
    }

    /** Fails with a readable report if the history has violations. */
    public static void requireLinearizable(List<Operation> operations) {
        require(check(operations), operations.size());
    }

    /** Fails with a readable report if the history has violations, given the writes that the store has applied. */
    public static void requireLinearizable(List<Operation> operations, Witness witness) {
        require(check(operations, witness), operations.size());
    }

    private static void require(List<Violation> violations, int operations) {
        if (!violations.isEmpty()) {
            throw new AssertionError("a history of " + operations + " operations is not linearizable:\n"
                    + violations.stream().map(Violation::report).collect(Collectors.joining("\n")));
        }
    }

    private static List<Violation> checked(List<Operation> operations, @Nullable Witness witness) {
        var violations = new ArrayList<Violation>();
        if (witness != null) {
            violations.addAll(WitnessCheck.check(operations, witness));
        }
        var keys = steps(operations, witness);
        keys.forEach(key -> violations.addAll(key.violations()));
        violations.addAll(RevisionOrder.check(
                keys.stream().flatMap(key -> key.certain().stream()).toList()));
        var reported = violations.stream().map(Violation::key).collect(Collectors.toSet());
        keys.stream().filter(key -> !reported.contains(key.key())).forEach(key -> violations.addAll(search(key)));
        return List.copyOf(violations);
    }

    private static List<KeySteps> steps(List<Operation> operations, @Nullable Witness witness) {
        var byKey =
                operations.stream().collect(Collectors.groupingBy(Operation::key, TreeMap::new, Collectors.toList()));
        return byKey.entrySet().stream()
                .map(key -> new KeySteps(key.getKey(), key.getValue(), witness))
                .toList();
    }

    /** Searches for an order that explains the operations on one key, without comparing revisions across keys. */
    static List<Violation> search(KeySteps steps) {
        var whole = Search.run(steps, Operation.NEVER);
        if (whole.isExplained()) {
            return List.of();
        }
        var until = firstUnexplained(steps, whole.explainedBefore());
        var stuck = Search.run(steps, until);
        var state = stuck.lastState();
        var operations = new LinkedHashSet<>(stuck.background(BACKGROUND_WRITES_MAX));
        stuck.unexplained().stream()
                .sorted(Comparator.comparingLong(Operation::returned).reversed())
                .filter(operation -> operation.returned() <= until)
                .forEach(operation -> operations.add(operation));
        return List.of(new Violation(
                steps.key(),
                "no order explains what had been answered by " + until + "; the longest has " + stuck.explained()
                        + " operations, after which the entry is " + described(state)
                        + " (first what came before, then what does not fit)",
                List.copyOf(operations)));
    }

    /** Returns the time of the first answer that cannot be explained; it is {@code from} or later. */
    private static long firstUnexplained(KeySteps steps, long from) {
        var returns = steps.certain().stream()
                .mapToLong(Step::returned)
                .filter(returned -> returned >= from)
                .sorted()
                .distinct()
                .toArray();
        var low = 0;
        var high = 0;
        while (high < returns.length - 1 && isExplained(steps, returns[high])) {
            low = high + 1;
            high = Math.min(2 * high + 1, returns.length - 1);
        }
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (isExplained(steps, returns[middle])) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return returns[low];
    }

    private static boolean isExplained(KeySteps steps, long until) {
        return Search.run(steps, until).isExplained();
    }

    private static String described(State state) {
        if (!state.isPresent()) {
            return "absent";
        }
        return state.isOpen() ? "of a revision that nobody was told" : "of revision " + state.revision();
    }
}
