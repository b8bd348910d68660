package io.concord.openfeature.evaluator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The named rules to which flags refer with {@code $ref}. They may refer to each other. */
public final class SharedRules {
    /** The key of their entry, and their member in a file of flagd. */
    public static final String KEY = "$evaluators";

    public static final String REFERENCE = "$ref";

    /** The longest chain of references. */
    private static final int CHAIN_MAX = 20;

    private final Node rules;
    private final List<Mistake> mistakes;
    private final Map<String, Rule> compiled = new HashMap<>();
    private final Set<String> invalid = new HashSet<>();
    private final Set<String> compiling = new HashSet<>();

    /** Compiles an object of rules. */
    public SharedRules(Document document) {
        rules = document.root();
        mistakes = new ArrayList<>(document.mistakes());
        if (!document.isBroken() && !rules.isObject()) {
            mistakes.add(
                    Mistake.of(rules, "'" + KEY + "' is " + rules.type() + "; it must be an object of named rules"));
        }
        rules.members().keySet().forEach(this::compile);
    }

    public static SharedRules none() {
        return new SharedRules(Document.of(new Node(Map.of(), 1)));
    }

    public List<Mistake> mistakes() {
        return List.copyOf(mistakes);
    }

    /** Returns the JSON of a rule, which has the value null if there is none. */
    Node json(String name) {
        return rules.get(name);
    }

    /** Returns the rule that a reference names. */
    Rule compiled(Node reference, Consumer<Mistake> ofCaller) {
        var name = reference.text();
        if (!rules.members().containsKey(name)) {
            ofCaller.accept(Mistake.unknown(
                            reference, "shared rule", name, rules.members().keySet())
                    .fatal());
        } else if (compiling.contains(name) || compiling.size() > CHAIN_MAX) {
            ofCaller.accept(Mistake.of(
                            reference,
                            "the shared rule '" + name + "' refers to itself, or through more than " + CHAIN_MAX
                                    + " others")
                    .fatal());
        } else {
            compile(name);
            if (invalid.contains(name)) {
                ofCaller.accept(Mistake.of(reference, "the shared rule '" + name + "' is invalid")
                        .fatal());
            }
        }
        return compiled.getOrDefault(name, RuleCompiler.NOTHING);
    }

    private void compile(String name) {
        if (!compiled.containsKey(name)) {
            compiling.add(name);
            var compiler = new RuleCompiler(this, mistake -> {
                mistakes.add(mistake);
                if (mistake.isFatal()) {
                    invalid.add(name);
                }
            });
            compiled.put(name, compiler.compile(rules.get(name)));
            compiling.remove(name);
        }
    }
}
