package io.concord.core.flags;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds the variants that a rule can choose and the flag does not have. Variants that are calculated are not checked. */
final class ChoiceCheck {
    private static final Set<String> CONDITIONS =
            Set.of("== != === !== ! !! < <= > >= in starts_with ends_with sem_ver all some none".split(" ", -1));

    private final Set<String> variants;
    private final SharedRules shared;
    private final Consumer<Mistake> mistakes;
    private final Set<String> followed = new HashSet<>();

    ChoiceCheck(Set<String> variants, SharedRules shared, Consumer<Mistake> mistakes) {
        this.variants = variants;
        this.shared = shared;
        this.mistakes = mistakes;
    }

    /** @param reference the place in the flag that leads to this shared rule; null for a rule of the flag itself */
    void check(Node rule, @Nullable Node reference) {
        shared.budget().spendValue();
        var where = reference == null ? rule : reference;
        var call = Call.of(rule);
        if (call == null) {
            if (rule.value() != null && !rule.isObject() && !variants.contains(rule.text())) {
                mistakes.accept(Mistake.unknown(where, "variant", rule.text(), variants));
            }
        } else if (call.name().equals(SharedRules.REFERENCE)) {
            if (followed.add(call.given().text())) {
                check(shared.json(call.given().text()), where);
            }
        } else if (isCondition(rule)) {
            if (!variants.containsAll(List.of("true", "false"))) {
                mistakes.accept(Mistake.of(
                        where,
                        "'" + call.name() + "' chooses the variants 'true' and 'false', which the flag"
                                + " lacks; name the variants: {\"if\": [CONDITION, \"on\", \"off\"]}"));
            }
        } else {
            for (int i = 0; i < call.arguments().size(); i++) {
                check(result(call, i), reference);
            }
        }
    }

    private boolean isCondition(Node rule) {
        shared.budget().spendValue();
        var call = Call.of(rule);
        if (call != null && List.of("and", "or").contains(call.name())) {
            for (var argument : call.arguments()) {
                if (!isCondition(argument)) {
                    return false;
                }
            }
            return true;
        }
        return call != null && CONDITIONS.contains(call.name());
    }

    /** Returns the part of an argument that can become the result; the value null if there is none. */
    private static Node result(Call call, int index) {
        var argument = call.arguments().get(index);
        boolean isLast = index == call.arguments().size() - 1;
        var none = new Node(null, argument.line());
        return switch (call.name()) {
            case "if", "?:" -> index % 2 == 1 || isLast ? argument : none;
            case "and", "or" -> isLast ? argument : none;
            case Fraction.NAME ->
                argument.elements().isEmpty() ? none : argument.elements().get(0);
            default -> none;
        };
    }
}
