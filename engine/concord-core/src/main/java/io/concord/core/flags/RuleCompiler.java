package io.concord.core.flags;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the rules of <a href="https://jsonlogic.com">JsonLogic</a>, with the operations that flagd adds.
 *
 * @param shared rules that others name by {@code $ref}
 * @param mistakes gets each mistake. After a fatal one, the compiled rule must not be applied
 */
record RuleCompiler(SharedRules shared, Consumer<Mistake> mistakes) {
    static final Rule NOTHING = new Constant(null);

    Rule compile(Node json) {
        if (json.isList()) {
            return list(compileAll(json.elements()));
        }
        var call = Call.of(json);
        return call == null ? constant(json) : compile(call);
    }

    private Rule list(List<Rule> elements) {
        if (elements.stream().allMatch(Constant.class::isInstance)) {
            return new Constant(values(elements, null));
        }
        elements.replaceAll(shared.budget()::metered);
        return data -> values(elements, data);
    }

    private Rule constant(Node json) {
        if (json.members().size() > 1) {
            mistakes.accept(Mistake.of(
                    json,
                    "a rule has one operation, but this one has "
                            + String.join(", ", json.members().keySet()) + "; join conditions with 'and' or 'or'"));
        }
        return new Constant(json.plain(Numbers::of));
    }

    /** A rule that does not depend on data. */
    private record Constant(@Nullable Object value) implements Rule {
        @Override
        public @Nullable Object apply(@Nullable Object data) {
            return value;
        }
    }

    private List<Rule> compileAll(List<Node> list) {
        var rules = new ArrayList<Rule>();
        for (var element : list) {
            rules.add(compile(element));
        }
        return rules;
    }

    private Rule compile(Call call) {
        var name = call.name();
        if (name.equals(SharedRules.REFERENCE)) {
            return shared.compiled(call.given(), mistakes);
        }
        new CallCheck(call, mistakes).run();
        return operation(name, compileAll(call.arguments()));
    }

    /** Separate from the recursion, whose frames must be small: the stack holds three of them for each level of a rule. */
    private Rule operation(String name, List<Rule> rules) {
        var budget = shared.budget();
        rules.replaceAll(budget::metered);
        return switch (name) {
            case "var" -> variable(rules);
            case Fraction.NAME -> data -> Fraction.choose(values(rules, data), data);
            case "if", "?:" -> data -> choose(rules, data);
            case "and" -> data -> firstThatIs(false, rules, data);
            case "or" -> data -> firstThatIs(true, rules, data);
            case "sem_ver" -> new VersionRule(rules);
            case "missing" -> data -> missing(values(rules, data), data);
            case "missing_some" -> data -> missingSome(values(rules, data), data);
            case "map", "filter", "all", "some", "none", "reduce" -> rules.size() < 2 ? NOTHING : ofList(name, rules);
            default -> {
                var operation = Operations.BY_NAME.get(name);
                yield operation == null ? NOTHING : data -> operation.apply(values(rules, data), budget);
            }
        };
    }

    private static Rule variable(List<Rule> rules) {
        var name = rules.isEmpty() ? NOTHING : rules.get(0);
        var standard = rules.size() < 2 ? NOTHING : rules.get(1);
        // Most names are constant.
        var constant = name instanceof Constant ? path(name.apply(null)) : null;
        return data -> {
            var found = Facts.find(data, constant == null ? path(name.apply(data)) : constant);
            return found == null ? standard.apply(data) : found;
        };
    }

    private static String[] path(@Nullable Object name) {
        var text = Operations.text(name);
        return text.isEmpty() ? new String[0] : text.split("\\.", -1);
    }

    private static List<@Nullable Object> values(List<Rule> rules, @Nullable Object data) {
        var values = new ArrayList<@Nullable Object>(rules.size());
        for (var rule : rules) {
            values.add(rule.apply(data));
        }
        return values;
    }

    private static @Nullable Object choose(List<Rule> rules, @Nullable Object data) {
        int last = rules.size() - 1;
        for (int i = 0; i < last; i += 2) {
            if (Operations.isTrue(rules.get(i).apply(data))) {
                return rules.get(i + 1).apply(data);
            }
        }
        return last % 2 == 0 ? rules.get(last).apply(data) : null;
    }

    /** Returns the first value whose {@link Operations#isTrue} equals {@code truth}, or the last value if there is none. */
    private static @Nullable Object firstThatIs(boolean truth, List<Rule> rules, @Nullable Object data) {
        Object value = null;
        for (var rule : rules) {
            value = rule.apply(data);
            if (Operations.isTrue(value) == truth) {
                return value;
            }
        }
        return value;
    }

    private static List<?> missing(List<?> names, @Nullable Object data) {
        var all = !names.isEmpty() && names.get(0) instanceof List<?> list ? list : names;
        return all.stream().filter(name -> !Facts.has(data, path(name))).toList();
    }

    private static List<?> missingSome(List<?> arguments, @Nullable Object data) {
        if (arguments.size() == 2 && arguments.get(1) instanceof List<?> names) {
            var missing = missing(names, data);
            return names.size() - missing.size()
                            >= Numbers.from(arguments.get(0)).doubleValue()
                    ? List.of()
                    : missing;
        }
        return List.of();
    }

    private static Rule ofList(String name, List<Rule> rules) {
        var rule = rules.get(1);
        return data -> {
            List<?> list = rules.get(0).apply(data) instanceof List<?> given ? given : List.of();
            return switch (name) {
                case "map" -> mapped(list, rule);
                case "filter" -> filtered(list, rule);
                case "all" -> !list.isEmpty() && !hasOneThatIs(false, list, rule);
                case "some" -> hasOneThatIs(true, list, rule);
                case "none" -> !hasOneThatIs(true, list, rule);
                default ->
                    reduce(list, rule, rules.size() < 3 ? null : rules.get(2).apply(data));
            };
        };
    }

    // Justification: loops, because a stream takes ten frames of the stack for each level of a rule.
    private static List<?> mapped(List<?> list, Rule rule) {
        var mapped = new ArrayList<@Nullable Object>();
        for (var element : list) {
            mapped.add(rule.apply(element));
        }
        return mapped;
    }

    private static List<?> filtered(List<?> list, Rule rule) {
        var kept = new ArrayList<@Nullable Object>();
        for (var element : list) {
            if (Operations.isTrue(rule.apply(element))) {
                kept.add(element);
            }
        }
        return kept;
    }

    private static boolean hasOneThatIs(boolean truth, List<?> list, Rule rule) {
        for (var element : list) {
            if (Operations.isTrue(rule.apply(element)) == truth) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable Object reduce(List<?> list, Rule rule, @Nullable Object first) {
        var accumulator = first;
        for (var element : list) {
            var pair = new HashMap<String, @Nullable Object>();
            pair.put("current", element);
            pair.put("accumulator", accumulator);
            accumulator = rule.apply(pair);
        }
        return accumulator;
    }
}
