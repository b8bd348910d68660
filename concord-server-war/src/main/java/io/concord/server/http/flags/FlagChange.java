package io.concord.server.http.flags;

import io.concord.core.flags.Document;
import io.concord.core.flags.Flag;
import io.concord.core.flags.FlagDefinition;
import io.concord.core.flags.FlagText;
import io.concord.core.flags.Node;
import io.concord.core.flags.RefusedChangeException;
import io.concord.core.model.Escaped;
import io.concord.server.http.json.JsonMembers;
import io.concord.server.service.RequestFailure;
import jakarta.json.JsonObject;
import java.util.Optional;
import java.util.Set;

/**
 * The body of a preview.
 *
 * @param draft the text that is changed in place of the stored one
 */
record FlagChange(
        Optional<String> draft, Optional<Boolean> isEnabled, Optional<String> variant, Optional<Integer> percent) {
    private static final String TEXT = "text";
    private static final String VARIANT = "variant";
    private static final String PERCENT = "percent";

    static FlagChange of(JsonObject body) {
        JsonMembers.requireKnown(body, "the body", Set.of(TEXT, Flag.STATE, VARIANT, PERCENT));
        return new FlagChange(
                string(body, TEXT),
                string(body, Flag.STATE).map(FlagChange::isEnabled),
                string(body, VARIANT),
                body.containsKey(PERCENT) ? Optional.of(percent(body)) : Optional.empty());
    }

    private static Optional<String> string(JsonObject body, String name) {
        return body.containsKey(name) ? Optional.of(JsonMembers.string(body, name)) : Optional.empty();
    }

    private static boolean isEnabled(String state) {
        if (!state.equals(Flag.ENABLED) && !state.equals(Flag.DISABLED)) {
            throw RequestFailure.invalid("'" + Flag.STATE + "' is '" + Escaped.beginning(state) + "'; it must be "
                    + Flag.ENABLED + " or " + Flag.DISABLED);
        }
        return state.equals(Flag.ENABLED);
    }

    private static int percent(JsonObject body) {
        long percent = JsonMembers.number(body, PERCENT);
        if (percent < 0 || percent > 100 || !body.containsKey(VARIANT)) {
            throw RequestFailure.invalid("'" + PERCENT + "' is " + percent
                    + "; it must be between 0 and 100, and needs a '" + VARIANT + "'");
        }
        return (int) percent;
    }

    boolean isEmpty() {
        return isEnabled.isEmpty() && variant.isEmpty();
    }

    /** Returns the changed text of a flag, which was read as this document. */
    String applied(String name, String text, Document document) {
        var before = document.root();
        if (!before.isObject()) {
            throw refused("flag '" + name + "' is not a JSON object");
        }
        var chosen = new FlagDefinition(
                name,
                variant.map(one -> withVariant(new FlagDefinition(name, before), one))
                        .orElse(before));
        return FlagText.changed(text, before, isEnabled.map(chosen::withState).orElse(chosen.json()));
    }

    private Node withVariant(FlagDefinition flag, String chosen) {
        try {
            return percent.map(share -> flag.forSome(chosen, share, false)).orElseGet(() -> flag.forAll(chosen, false));
        } catch (RefusedChangeException e) {
            throw refused(String.valueOf(e.getMessage()));
        }
    }

    private static RequestFailure refused(String fact) {
        return RequestFailure.invalid(Escaped.text(FlagJson.shortened(fact)) + "; edit its text instead");
    }
}
