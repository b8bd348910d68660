package io.concord.core.operation;

import io.concord.core.model.Entry;
import java.util.List;

/**
 * The result of an {@link Operation}, equal on every replica: a {@link DataOutcome}, a {@link Refusal}, or a type that only
 * administration, the log or batches have.
 */
public interface Outcome {
    /** Returns the revision of the store after the operation. It increases only if the operation changed an entry. */
    long revision();

    /** Returns the entries that the caller receives. Those of a transaction are in the outcomes of its steps. */
    default List<Entry> returned() {
        return List.of();
    }
}
