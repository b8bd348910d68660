package io.concord.core.flags;

import io.concord.core.flags.Evaluation.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A flag as flagd defines it, with the mistakes of its definition. */
public final class Flag {
    public static final String STATE = "state";
    public static final String VARIANTS = "variants";
    public static final String DEFAULT_VARIANT = "defaultVariant";
    public static final String TARGETING = "targeting";
    public static final String METADATA = "metadata";
    public static final String ENABLED = "ENABLED";
    public static final String DISABLED = "DISABLED";

    private final String key;
    private final Node json;
    private final Budget budget;
    private final boolean isEnabled;
    private final Map<String, Node> variants;
    private final @Nullable String standard;
    private final @Nullable Rule targeting;
    private final List<Mistake> mistakes;
    private final @Nullable Mistake fatal;

    /** Reads a flag, also an invalid one. Reading and evaluating it draw on the budget of the shared rules. */
    public Flag(String key, Document document, SharedRules shared) {
        this.key = key;
        json = document.root();
        budget = shared.budget();
        isEnabled = !json.get(STATE).text().equals(DISABLED);
        variants = json.get(VARIANTS).members();
        var named = json.get(DEFAULT_VARIANT).text();
        standard = named.isEmpty() && !variants.containsKey(named) ? null : named;
        var check = new FlagCheck(document, budget);
        targeting = check.compileTargeting(shared);
        mistakes = check.mistakes();
        fatal = mistakes.stream().filter(Mistake::isFatal).findFirst().orElse(null);
    }

    public String key() {
        return key;
    }

    public Node json() {
        return json;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    /** Returns the values by name. */
    public Map<String, Node> variants() {
        return variants;
    }

    /** Returns empty if callers get their own default value where the rules choose nothing. */
    public Optional<String> defaultVariant() {
        return Optional.ofNullable(standard);
    }

    /** Returns the mistakes in the order of their lines. */
    public List<Mistake> mistakes() {
        return mistakes;
    }

    /** Returns false if a mistake is fatal. */
    public boolean isValid() {
        return fatal == null;
    }

    /** Returns {@link #ENABLED}, {@link #DISABLED}, or {@code INVALID} if a mistake is fatal. */
    public String state() {
        if (!isValid()) {
            return "INVALID";
        }
        return isEnabled ? ENABLED : DISABLED;
    }

    /** Chooses the variant for a context. The clock returns the time since the epoch, for rules that refer to it. */
    public Evaluation evaluate(Attributes context, LongSupplier clockMillis) {
        if (fatal != null) {
            return failed(fatal.toString());
        }
        if (!isEnabled) {
            return new Evaluation(null, Reason.DISABLED, "");
        }
        String variant;
        try {
            var chosen =
                    targeting == null ? null : targeting.apply(new Facts(key, budget.guarded(context), clockMillis));
            variant = chosen == null ? null : Operations.text(budget.spend(chosen));
        } catch (ArithmeticException e) {
            return failed("a rule divides a number of 2^53 or more, and the result is not exact");
        } catch (StackOverflowError e) {
            // Without a budget, nothing limits the depth of the context and of the values that 'reduce' builds.
            return failed("the context or a calculated value has too many levels");
        }
        if (variant == null) {
            return new Evaluation(standard, targeting == null && standard != null ? Reason.STATIC : Reason.DEFAULT, "");
        }
        return variants.containsKey(variant)
                ? new Evaluation(variant, Reason.TARGETING_MATCH, "")
                : failed("a rule chose '" + variant + "', which the flag does not have");
    }

    private Evaluation failed(String cause) {
        return new Evaluation(null, Reason.ERROR, "flag '" + key + (fatal == null ? "': " : "' is invalid: ") + cause);
    }
}
