package io.concord.server.http.flags;

import io.concord.core.flags.Budget;
import io.concord.core.flags.Document;
import io.concord.core.flags.Flag;
import io.concord.core.flags.SharedRules;
import io.concord.core.model.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps compiled flags between requests, for one thread. It compares stored values and not revisions, which can repeat after a
 * restore. When it is full, it forgets everything, so deleted and replaced flags need no other cleanup.
 */
public final class CompiledFlags {
    /** For the objects around a result. */
    private static final int RESULT_UNITS = 256;

    private static final long UNITS_MAX = 32_000_000;

    private final Budget budget = Budget.ofRequest();
    private final SharedRules noRules = SharedRules.none(budget);
    private final Map<Name, Kept<Text>> texts = new HashMap<>();
    private final Map<Name, Kept<SharedRules>> sharedRules = new HashMap<>();
    private final Map<Name, Kept<Flag>> flags = new HashMap<>();
    private final long unitsMax;
    private long units;

    /** One entry is a different flag below each prefix, because rules can refer to the flag's name. */
    record Name(String prefix, String flag) {}

    private record Text(Document document, boolean needsSharedRules) {}

    /** @param shared compared by identity */
    private record Source(Value value, @Nullable SharedRules shared) {}

    /** @param result throws if the work exceeds the limit for one flag */
    private record Kept<T>(Source source, Supplier<T> result) {}

    /** Returns a cache whose long lists take about an eighth of this heap at most. */
    static CompiledFlags forHeap(long heapBytes) {
        return new CompiledFlags(Math.min(UNITS_MAX, heapBytes / 16));
    }

    /** @param unitsMax in the units of {@link Budget}. A unit of a long list takes about two bytes */
    CompiledFlags(long unitsMax) {
        this.unitsMax = unitsMax;
    }

    /** Returns the budget on which all these flags draw. */
    Budget budget() {
        return budget;
    }

    /**
     * Returns the flag that a value defines.
     *
     * @param shared returns the stored shared rules. It is called each time for a flag that needs them, so it can check permissions
     * @throws Budget.ExceededException if the flag or its shared rules are too complex, or the request is used up
     */
    Flag get(Name name, Value value, Supplier<Optional<Value>> shared) {
        var text = kept(texts, name, new Source(value, null), () -> {
            var document = read(value);
            return new Text(document, StoredFlags.needsSharedRules(document));
        });
        var rules = text.needsSharedRules()
                ? shared.get().map(stored -> sharedRules(name.prefix(), stored)).orElse(noRules)
                : noRules;
        return kept(flags, name, new Source(value, rules), () -> new Flag(name.flag(), text.document(), rules));
    }

    private SharedRules sharedRules(String prefix, Value value) {
        var name = new Name(prefix, SharedRules.KEY);
        return kept(sharedRules, name, new Source(value, null), () -> new SharedRules(read(value), budget));
    }

    private Document read(Value value) {
        return Document.ofJson(value.toByteArray(), budget);
    }

    private <T> T kept(Map<Name, Kept<T>> results, Name name, Source source, Supplier<T> work) {
        var known = results.get(name);
        if (known == null || !known.source().equals(source)) {
            known = compile(name, source, work);
            results.put(name, known);
        }
        return known.result().get();
    }

    private <T> Kept<T> compile(Name name, Source source, Supplier<T> work) {
        budget.beginStep();
        try {
            var result = work.get();
            reserve(
                    name,
                    Math.max(
                            budget.spent(),
                            source.shared() == null ? source.value().size() : 0));
            return new Kept<>(source, () -> result);
        } catch (Budget.ExceededException e) {
            if (budget.isReduced()) {
                // The next request may have enough left.
                throw e;
            }
            reserve(name, source.value().size());
            return new Kept<>(source, () -> {
                throw e;
            });
        }
    }

    private void reserve(Name name, long resultUnits) {
        long needed = RESULT_UNITS + name.prefix().length() + name.flag().length() + resultUnits;
        if (units + needed > unitsMax) {
            texts.clear();
            sharedRules.clear();
            flags.clear();
            units = 0;
        }
        units += needed;
    }
}
