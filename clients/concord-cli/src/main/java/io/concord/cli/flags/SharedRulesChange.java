package io.concord.cli.flags;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.core.flags.Flag;
import io.concord.core.flags.Node;
import io.concord.core.flags.SharedRules;
import io.concord.core.model.Escaped;
import jakarta.json.Json;
import jakarta.json.JsonObjectBuilder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Adds the shared rules of a file to the stored ones, and replaces those with the same name. */
final class SharedRulesChange {
    private final StoredFlags stored;
    private final Optional<StoredFlags.Entry> before;
    private final Map<String, Node> old;
    private final Map<String, Node> given;

    SharedRulesChange(StoredFlags stored, Node given) {
        this.stored = stored;
        this.given = given.members();
        before = stored.get(SharedRules.KEY);
        old = before.map(entry -> entry.document().root().members()).orElse(Map.of());
    }

    Node merged() {
        var merged = new LinkedHashMap<>(old);
        merged.putAll(given);
        return new Node(merged, 1);
    }

    /** Returns the condition of a transaction that the stored rules are still those that were read. */
    JsonObjectBuilder comparison() {
        var comparison = Json.createObjectBuilder().add("key", stored.prefix() + SharedRules.KEY);
        return before.map(entry -> comparison.add("target", "revision").add("operand", entry.revision()))
                .orElseGet(() -> comparison.add("target", "exists").add("operand", false));
    }

    /** Fails if the change affects other flags than these, or would lose rules. */
    void requireNoEffectBeyond(Set<String> keys) {
        if (before.filter(entry -> !entry.document().root().isObject()).isPresent()) {
            throw new CommandFailure(
                    ExitCodes.REFUSED,
                    "the entry '" + stored.prefix() + SharedRules.KEY
                            + "' is not a JSON object; repair it, or replace it with --force");
        }
        var changed = changed();
        if (changed.isEmpty()) {
            return;
        }
        var others = stored.all().flags().values().stream()
                .filter(flag -> !keys.contains(flag.key()) && uses(flag.json(), changed))
                .map(Flag::key)
                .toList();
        if (!others.isEmpty()) {
            throw new CommandFailure(
                    ExitCodes.REFUSED,
                    Escaped.text("the file changes the shared rules " + String.join(", ", changed)
                            + ", and with them the flags " + String.join(", ", others)
                            + ", which it does not store; rename the rules, or add --force"));
        }
    }

    /** Returns the names of the stored rules that change, also through a reference. */
    private Set<String> changed() {
        var changed = new TreeSet<String>();
        given.forEach((name, rule) -> {
            var replaced = old.get(name);
            if (replaced != null && !NodeJson.of(replaced).equals(NodeJson.of(rule))) {
                changed.add(name);
            }
        });
        for (int known = 0; known < changed.size(); ) {
            known = changed.size();
            old.forEach((name, rule) -> {
                if (uses(rule, changed)) {
                    changed.add(name);
                }
            });
        }
        return changed;
    }

    private static boolean uses(Node json, Set<String> rules) {
        return !Collections.disjoint(SharedRules.references(json), rules);
    }
}
