package io.concord.core.linearizability;

import java.util.List;

/**
 * A contradiction in a history: a store that carries out one operation at a time would not have given these answers.
 *
 * @param key whose operations show the contradiction
 * @param rule the broken rule, as a sentence
 * @param operations that contradict each other, or the last of which contradicts the others
 */
public record Violation(String key, String rule, List<Operation> operations) {
    public Violation {
        operations = List.copyOf(operations);
    }

    /** Returns a report for people: the rule, then one line for each operation. */
    public String report() {
        var report = new StringBuilder("key '").append(key).append("': ").append(rule);
        operations.forEach(operation -> report.append("\n    ").append(operation));
        return report.toString();
    }
}
