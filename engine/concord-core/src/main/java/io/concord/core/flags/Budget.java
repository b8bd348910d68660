package io.concord.core.flags;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits the time, memory and stack that flags take on a server. A short rule can double a list at each step, so a limit on the text
 * is not enough. Each value that is read or calculated costs its size in units, of which one is about a character.
 *
 * <p>A limited budget serves one request at a time, on one thread. Compiled rules keep their budget, so a request that reuses them
 * calls {@link #beginRequest}.
 */
public final class Budget {
    /** For applications and the command line, which spend their own time. It changes no rule, so it costs nothing. */
    public static final Budget UNLIMITED = new Budget(false);

    /** Enough to read and evaluate a flag of 1 MiB that lists 50,000 users. */
    private static final long UNITS = 8_000_000;

    /** For all steps of a request. Enough to read and evaluate thirty flags that each list 5,000 long addresses. */
    private static final long ALL_STEPS_UNITS = 4 * UNITS;

    /** Each step gets this much, whatever the others have spent. Enough for a flag without rules. */
    private static final long STEP_UNITS_MIN = 2_000;

    private static final int DEPTH_MAX = 100;
    private static final int VALUE_UNITS = 32;

    /** As a text, the {@link Facts} contain the key of the flag. */
    private static final int FACTS_UNITS = 2048;

    /** Work that grows with the product of two lengths costs one unit for this many pairs of characters or digits. */
    private static final int PAIRS_PER_UNIT = 64;

    private final boolean isLimited;
    private long limit = UNITS;
    private long spent;
    private long spentByEarlierSteps;
    private boolean hasSteps;

    /** The budget has ended. The message says which limit was reached. */
    public static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private ExceededException(String message) {
            super(message, null, false, false);
        }
    }

    private Budget(boolean isLimited) {
        this.isLimited = isLimited;
    }

    public static Budget ofRequest() {
        return new Budget(true);
    }

    /** Forgets the work of earlier requests, and begins the first step. */
    public void beginRequest() {
        spent = 0;
        spentByEarlierSteps = 0;
        beginStep();
    }

    /** Begins a part of the request that has its own limit, such as the evaluation of one flag. */
    public void beginStep() {
        spentByEarlierSteps += Math.min(spent, limit);
        spent = 0;
        limit = Math.max(STEP_UNITS_MIN, Math.min(UNITS, ALL_STEPS_UNITS - spentByEarlierSteps));
        hasSteps = true;
    }

    /** Returns whether this step has a lower limit, because the earlier ones have used up the request. */
    public boolean isReduced() {
        return limit < UNITS;
    }

    /** Returns the units that this step has spent. */
    public long spent() {
        return spent;
    }

    /** Pays for a copy of a JSON value. A copy that exceeds the limit is not made, so smaller ones can follow. */
    public void spendCopy(Node json) {
        long before = spent;
        try {
            spend(json.plain(number -> number));
        } catch (ExceededException e) {
            spent = before;
            throw e;
        }
    }

    /** Returns a rule that pays for each of its results. */
    Rule metered(Rule rule) {
        return isLimited ? data -> spend(rule.apply(data)) : rule;
    }

    /** Returns a context that pays for each attribute that is read. */
    Attributes guarded(Attributes context) {
        return isLimited ? name -> spend(context.get(name)) : context;
    }

    /** Pays for a mistake, which can list all variants, and returns it. */
    Mistake charged(Mistake mistake) {
        spend(mistake.cause());
        spend(mistake.known());
        return mistake;
    }

    /** Pays for a value with all its parts, and returns it. */
    @Nullable Object spend(@Nullable Object value) {
        if (isLimited) {
            spendParts(value, 0);
        }
        return value;
    }

    private void spendParts(@Nullable Object value, int depth) {
        spendValueAt(depth);
        if (value instanceof String text) {
            take(text.length());
        } else if (value instanceof BigDecimal number) {
            long digits = number.precision() + Math.abs((long) number.scale());
            take(digits * digits / PAIRS_PER_UNIT);
        } else if (value instanceof List<?> list) {
            list.forEach(element -> spendParts(element, depth + 1));
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((name, member) -> {
                take(String.valueOf(name).length());
                spendParts(member, depth + 1);
            });
        } else if (value instanceof Attributes) {
            take(FACTS_UNITS);
        }
    }

    /** Pays for the worst case of a search for a part in a text. */
    void spendSearch(String text, String part) {
        take((long) text.length() * Math.min(part.length(), text.length()) / PAIRS_PER_UNIT);
    }

    /** Pays for a value without its parts. */
    void spendValue() {
        take(VALUE_UNITS);
    }

    /** Like {@link #spendValue}, for a value inside this many objects and lists. */
    void spendValueAt(int depth) {
        if (isLimited && depth > DEPTH_MAX) {
            throw new ExceededException("a value has more than " + DEPTH_MAX + " levels of brackets");
        }
        spendValue();
    }

    private void take(long units) {
        if (isLimited) {
            spent += units;
            if (spent > limit) {
                throw new ExceededException(
                        "the work exceeds the limit for one " + (hasSteps && !isReduced() ? "flag" : "request"));
            }
        }
    }
}
