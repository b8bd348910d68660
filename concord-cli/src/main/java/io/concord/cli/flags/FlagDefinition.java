package io.concord.cli.store;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.util.Set;

/** The entry of a feature flag, in the format of flagd. */
record FlagDefinition(String key, JsonObject json) {
    private static final String VARIANTS = "variants";
    private static final String DEFAULT = "defaultVariant";
    private static final String RULES = "targeting";
    private static final String SHARES = "fractional";
    private static final int ALL_PERCENT = 100;

    /** A new flag, which is off. */
    private static final JsonObject SWITCH = Json.createObjectBuilder()
            .add("state", "ENABLED")
            .add(VARIANTS, Json.createObjectBuilder().add("on", true).add("off", false))
            .add(DEFAULT, "off")
            .build();

    /** Returns a new flag, which is off. Fails if new flags do not have the variant. */
    static FlagDefinition create(String key, String variant) {
        var created = new FlagDefinition(key, SWITCH);
        if (!created.variants().contains(variant)) {
            throw new CommandFailure(
                    ExitCodes.NOT_FOUND,
                    "there is no flag '" + key + "', and a new one has only the variants on and off; to have '"
                            + variant + "', store the flag as an entry");
        }
        return created;
    }

    /** Returns whether callers get their own default value, whatever the variants and rules are. */
    boolean isDisabled() {
        return json.getString("state", "").equals("DISABLED");
    }

    /** Returns the flag with one variant for all users. */
    JsonObject forAll(String variant, boolean force) {
        checkChange(variant, force);
        return Json.createObjectBuilder(json)
                .add(DEFAULT, variant)
                .remove(RULES)
                .build();
    }

    /** Returns the flag with a variant for a share of the users. The others get the default, or the only other variant. */
    JsonObject forSome(String variant, int percent, boolean force) {
        checkChange(variant, force);
        var standard = json.getString(DEFAULT, variant);
        var other = standard.equals(variant) ? onlyOther(variant) : standard;
        var shares = Json.createArrayBuilder()
                .add(Json.createArrayBuilder().add(variant).add(percent))
                .add(Json.createArrayBuilder().add(other).add(ALL_PERCENT - percent));
        return Json.createObjectBuilder(json)
                .add(DEFAULT, other)
                .add(RULES, Json.createObjectBuilder().add(SHARES, shares))
                .build();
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
                    "flag '" + key + "' has rules of its own; change its entry, or replace them with --force");
        }
    }

    private Set<String> variants() {
        return json.get(VARIANTS) instanceof JsonObject variants ? variants.keySet() : Set.of();
    }

    /** Returns whether the flag has rules that this class has not written. */
    private boolean hasOwnRules() {
        return json.get(RULES) instanceof JsonObject rules
                && !rules.isEmpty()
                && !(rules.get(SHARES) instanceof JsonArray shares
                        && shares.size() == 2
                        && shares.stream().allMatch(JsonArray.class::isInstance));
    }

    private String onlyOther(String variant) {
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
