package io.concord.core.flags;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the mistakes in the definition of a flag. */
final class FlagCheck {
    private static final List<String> STATES = List.of(Flag.ENABLED, Flag.DISABLED);

    /** The last three have no effect, but files of flagd often have them. */
    private static final List<String> MEMBERS = List.of(
            Flag.STATE,
            Flag.VARIANTS,
            Flag.DEFAULT_VARIANT,
            Flag.TARGETING,
            Flag.METADATA,
            "description",
            "key",
            "$schema");

    private final Node flag;
    private final Budget budget;
    private final List<Mistake> mistakes;

    /** Checks everything but the rules. */
    FlagCheck(Document document, Budget budget) {
        this.budget = budget;
        flag = document.root();
        mistakes = new ArrayList<>(document.mistakes());
        if (document.isBroken()) {
            return;
        }
        if (!flag.isObject()) {
            fatal(flag, "a flag must be an object with 'variants', but this is " + flag.type());
        } else if (flag.members().containsKey("flags") && !flag.members().containsKey(Flag.VARIANTS)) {
            fatal(
                    flag,
                    "this is a whole file of flagd, not one flag; 'concord flag put --file' stores each of its flags");
        } else {
            members();
            variants();
            metadata();
        }
    }

    private void members() {
        flag.members().forEach((name, member) -> {
            if (!MEMBERS.contains(name)) {
                add(Mistake.unknown(member, "member", name, MEMBERS));
            }
        });
        var state = flag.get(Flag.STATE);
        if (state.value() != null && !STATES.contains(state.text())) {
            add(Mistake.unknown(state, "state", state.text(), STATES).fatal());
        }
    }

    private void variants() {
        var variants = flag.get(Flag.VARIANTS);
        if (variants.members().isEmpty()) {
            var mistake = Mistake.of(variants, "a flag needs 'variants', such as {\"on\": true, \"off\": false}");
            add(variants.isObject() ? mistake : mistake.fatal());
        }
        variants.members().entrySet().stream()
                .findFirst()
                .ifPresent(first -> variants.members().forEach((name, value) -> {
                    if (!value.type().equals(first.getValue().type())) {
                        report(
                                value,
                                "variant '" + name + "' is " + value.type() + ", but '" + first.getKey() + "' is "
                                        + first.getValue().type() + "; all variants need the same type");
                    }
                }));
        var standard = flag.get(Flag.DEFAULT_VARIANT);
        var names = variants.members().keySet();
        if (variants.isObject() && !standard.text().isEmpty() && !names.contains(standard.text())) {
            add(Mistake.unknown(standard, "default variant", standard.text(), names)
                    .fatal());
        }
    }

    private void metadata() {
        var metadata = flag.get(Flag.METADATA);
        if (metadata.value() != null && !metadata.isObject()) {
            report(metadata, "'metadata' is " + metadata.type() + "; it must be an object");
        }
        metadata.members().forEach((name, value) -> {
            if (value.isObject() || value.isList()) {
                report(
                        value,
                        "the metadata '" + name + "' is " + value.type()
                                + "; it must be a text, a number or a boolean");
            }
        });
    }

    /** Checks and compiles the rules. Returns null if there are none. */
    @Nullable Rule compileTargeting(SharedRules shared) {
        var targeting = flag.get(Flag.TARGETING);
        if (targeting.value() != null && !targeting.isObject()) {
            report(targeting, "'targeting' is " + targeting.type() + "; it must be an object such as {\"if\": [...]}");
        }
        if (targeting.members().isEmpty()) {
            return null;
        }
        if (shared.levels(targeting) > Node.DEPTH_MAX) {
            add(SharedRules.tooDeep(targeting));
            return null;
        }
        var rule = new RuleCompiler(shared, this::add).compile(targeting);
        var variants = flag.get(Flag.VARIANTS).members().keySet();
        if (!variants.isEmpty()) {
            new ChoiceCheck(variants, shared, this::add).check(targeting, null);
        }
        return rule;
    }

    List<Mistake> mistakes() {
        return mistakes.stream()
                .distinct()
                .sorted(Comparator.comparingInt(Mistake::line))
                .toList();
    }

    private void add(Mistake mistake) {
        mistakes.add(budget.charged(mistake));
    }

    private void report(Node where, String cause) {
        add(Mistake.of(where, cause));
    }

    private void fatal(Node where, String cause) {
        add(Mistake.of(where, cause).fatal());
    }
}
