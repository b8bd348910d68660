package io.concord.core.operation;

import io.concord.core.model.Comparison;
import io.concord.core.model.EntryName;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Limits;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Carries out all steps of {@code then} if all comparisons hold, otherwise all steps of {@code otherwise}. If one step is
 * refused, none is carried out.
 */
public record Transaction(
        List<Comparison> comparisons, List<DataOperation.Step> then, List<DataOperation.Step> otherwise)
        implements DataOperation {
    public Transaction {
        comparisons = List.copyOf(comparisons);
        then = List.copyOf(then);
        otherwise = List.copyOf(otherwise);
        requireSize("comparisons", comparisons);
        requireSize("steps in 'then'", then);
        requireSize("steps in 'else'", otherwise);
        requireEachOnce(then);
        requireEachOnce(otherwise);
    }

    /**
     * Refuses a second write to the same entry. A commit gives an entry only one revision, so the first write would not be
     * visible.
     */
    private static void requireEachOnce(List<Step> steps) {
        var written = new TreeSet<EntryName>();
        for (var step : steps) {
            step.written().filter(name -> !written.add(name)).ifPresent(name -> {
                throw new InvalidValueException("transaction writes '" + name + "' more than once");
            });
        }
    }

    private static void requireSize(String what, List<?> list) {
        if (list.size() > Limits.TRANSACTION_STEPS_MAX) {
            throw new InvalidValueException(
                    "transaction has " + list.size() + " " + what + "; the limit is " + Limits.TRANSACTION_STEPS_MAX);
        }
    }

    /** Returns the steps of both branches. */
    public Stream<Step> steps() {
        return Stream.concat(then.stream(), otherwise.stream());
    }

    /** Returns whether neither branch can change anything. */
    public boolean isReadOnly() {
        return steps().noneMatch(Change.class::isInstance);
    }

    @Override
    public boolean grows() {
        return steps().anyMatch(Operation::grows);
    }

    @Override
    public <R> R accept(Handler<R> handler) {
        return handler.transaction(this);
    }
}
