package io.concord.core.flags;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The named rules to which flags refer with {@code $ref}. They may refer to each other. */
public final class SharedRules {
    /** The key of their entry, and their member in a file of flagd. */
    public static final String KEY = "$evaluators";

    public static final String REFERENCE = "$ref";

    /** The longest chain of references. */
    private static final int CHAIN_MAX = 20;

    private final Node rules;
    private final Budget budget;
    private final List<Mistake> mistakes;
    private final Map<String, Rule> compiled = new HashMap<>();
    private final Map<String, Integer> levels = new HashMap<>();
    private final Set<String> invalid = new HashSet<>();
    private final Set<String> compiling = new HashSet<>();

    /** Compiles an object of rules. */
    public SharedRules(Document document) {
        this(document, Budget.UNLIMITED);
    }

    /** Compiles an object of rules. The budget also limits the work for all flags that are read with them. */
    public SharedRules(Document document, Budget budget) {
        this.budget = budget;
        rules = document.root();
        mistakes = new ArrayList<>(document.mistakes());
        if (!document.isBroken() && !rules.isObject()) {
            mistakes.add(
                    Mistake.of(rules, "'" + KEY + "' is " + rules.type() + "; it must be an object of named rules"));
        }
        rules.members().keySet().forEach(this::compile);
    }

    public static SharedRules none() {
        return none(Budget.UNLIMITED);
    }

    public static SharedRules none(Budget budget) {
        return new SharedRules(Document.of(new Node(Map.of(), 1)), budget);
    }

    /** Returns the names of the shared rules to which the JSON refers directly. */
    public static Set<String> references(Node json) {
        var names = new LinkedHashSet<String>();
        addReferences(json, names);
        return names;
    }

    private static void addReferences(Node json, Set<String> names) {
        var name = referenceOf(json);
        if (name != null) {
            names.add(name);
            return;
        }
        for (var part : json.parts()) {
            addReferences(part, names);
        }
    }

    /** Returns null unless the JSON is a reference. */
    private static @Nullable String referenceOf(Node json) {
        var call = Call.of(json);
        return call != null && call.name().equals(REFERENCE) ? call.given().text() : null;
    }

    Budget budget() {
        return budget;
    }

    /** Returns the levels of brackets in a rule, with those of the compiled shared rules to which it refers. */
    int levels(Node rule) {
        var name = referenceOf(rule);
        if (name != null) {
            return 1 + levels.getOrDefault(name, 0);
        }
        int below = 0;
        for (var part : rule.parts()) {
            below = Math.max(below, levels(part));
        }
        return rule.isObject() || rule.isList() ? below + 1 : 0;
    }

    /** Returns the mistake of a rule whose evaluation could overflow the stack. */
    static Mistake tooDeep(Node rule) {
        return Mistake.of(
                        rule, "with its shared rules, the rule has more than " + Node.DEPTH_MAX + " levels of brackets")
                .fatal();
    }

    public List<Mistake> mistakes() {
        return List.copyOf(mistakes);
    }

    /** Returns the JSON of a rule, which has the value null if there is none or it is invalid. */
    Node json(String name) {
        return invalid.contains(name) ? new Node(null, 1) : rules.get(name);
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
        if (compiled.containsKey(name)) {
            return;
        }
        var json = rules.get(name);
        compiling.add(name);
        // First the rules that it names. Compiled from within this one, their depths would add up on the stack.
        for (var named : references(json)) {
            if (rules.members().containsKey(named) && !compiling.contains(named) && compiling.size() <= CHAIN_MAX) {
                compile(named);
            }
        }
        Consumer<Mistake> found = mistake -> {
            mistakes.add(budget.charged(mistake));
            if (mistake.isFatal()) {
                invalid.add(name);
            }
        };
        int deep = levels(json);
        if (deep > Node.DEPTH_MAX) {
            found.accept(tooDeep(json));
            compiled.put(name, RuleCompiler.NOTHING);
        } else {
            compiled.put(name, new RuleCompiler(this, found).compile(json));
            levels.put(name, deep);
        }
        compiling.remove(name);
    }
}
