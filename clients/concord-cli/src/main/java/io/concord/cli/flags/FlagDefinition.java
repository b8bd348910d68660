package io.concord.cli.flags;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.openfeature.evaluator.Document;
import io.concord.openfeature.evaluator.Flag;
import io.concord.openfeature.evaluator.Node;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.Optional;
import java.util.Set;

/** The entry of a feature flag, as {@code concord flag set} changes it. */
record FlagDefinition(String key, Node json) {
    /** A new flag, which is off. */
    private static final String SWITCH = """
            {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off"}""";

    /** Returns a new flag, which is off. Fails if new flags do not have the variant. */
    static FlagDefinition create(String key, String variant) {
        var created = new FlagDefinition(key, Document.ofJson(SWITCH).root());
        if (!created.variants().contains(variant)) {
            throw new CommandFailure(
                    ExitCodes.NOT_FOUND,
                    "there is no flag '" + key + "', and a new one has only the variants on and off; to have '"
                            + variant + "', store the flag with 'concord flag put'");
        }
        return created;
    }

    /** Returns the flag with one variant for all users. */
    JsonObject forAll(String variant, boolean force) {
        checkChange(variant, force);
        return builder()
                .add(Flag.DEFAULT_VARIANT, variant)
                .remove(Flag.TARGETING)
                .build();
    }

    /**
     * Returns the flag with a variant for a share of the users. A flag that has shares keeps their order, the rule that identifies the
     * user, and its default variant, because each of them decides who has the variant.
     */
    JsonObject forSome(String variant, int percent, boolean force) {
        checkChange(variant, force);
        var before = split();
        var others = before.stream()
                .flatMap(split -> split.variants().stream())
                .filter(name -> !name.equals(variant))
                .toList();
        if (others.size() > 1 && !force) {
            throw new CommandFailure(
                    ExitCodes.REFUSED,
                    "flag '" + key + "' divides its users into " + before.orElseThrow()
                            + "; to end that for a share of '" + variant + "', add --force");
        }
        var other = others.size() == 1 ? others.get(0) : other(variant);
        var after = before.orElseGet(() -> Split.without(variant, other)).with(variant, percent, other);
        var flag = before.isPresent() ? builder() : builder().add(Flag.DEFAULT_VARIANT, other);
        return flag.add(Flag.TARGETING, after.json()).build();
    }

    private JsonObjectBuilder builder() {
        return Json.createObjectBuilder(NodeJson.of(json).asJsonObject());
    }

    private void checkChange(String variant, boolean force) {
        if (!variants().contains(variant)) {
            throw new CommandFailure(
                    ExitCodes.NOT_FOUND,
                    "flag '" + key + "' has no variant '" + variant + "'; it has " + String.join(", ", variants()));
        }
        if (!force && hasOwnRules()) {
            throw new CommandFailure(
                    ExitCodes.REFUSED,
                    "flag '" + key
                            + "' has rules of its own; change them with 'concord flag put', or replace them with --force");
        }
    }

    private Set<String> variants() {
        return json.get(Flag.VARIANTS).members().keySet();
    }

    private String standard() {
        return json.get(Flag.DEFAULT_VARIANT).text();
    }

    private Optional<Split> split() {
        return Split.of(json.get(Flag.TARGETING)).filter(split -> variants().containsAll(split.variants()));
    }

    /** Returns whether the rules are more than a split by the targeting key between the default variant and one other. */
    private boolean hasOwnRules() {
        var targeting = json.get(Flag.TARGETING);
        if (targeting.value() == null
                || (targeting.isObject() && targeting.members().isEmpty())) {
            return false;
        }
        return split().filter(split -> split.bucketing().isEmpty()
                        && split.variants().size() <= 2
                        && (standard().isEmpty()
                                || split.variants().size() == 1
                                || split.variants().contains(standard())))
                .isEmpty();
    }

    /** Returns the variant for the other users: the default, or the only other one. */
    private String other(String variant) {
        if (!standard().equals(variant) && variants().contains(standard())) {
            return standard();
        }
        var others = variants().stream().filter(name -> !name.equals(variant)).toList();
        if (others.isEmpty()) {
            throw CommandFailure.usage("flag '" + key + "' has only the variant '" + variant
                    + "', so there is none for the other users; leave out --percent, or add a variant to its entry");
        }
        if (others.size() > 1) {
            throw CommandFailure.usage("flag '" + key + "' has several other variants: " + String.join(", ", others)
                    + ". First choose the one for the other users: concord flag set " + key + " VARIANT");
        }
        return others.get(0);
    }
}
