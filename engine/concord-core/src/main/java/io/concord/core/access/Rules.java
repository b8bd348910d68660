package io.concord.core.access;

import io.concord.core.model.Limits;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All access rules in force and their revision. Immutable: a change copies the rules, because they are few and change rarely.
 * Without rules, the built-in roles decide. With at least one rule, everything that no rule grants is refused.
 */
public final class Rules implements Iterable<StoredRule> {
    /** The rules of a new store. */
    public static final Rules NONE = new Rules(0, new TreeMap<>());

    private final long revision;
    private final SortedMap<String, StoredRule> byName;

    private Rules(long revision, SortedMap<String, StoredRule> byName) {
        this.revision = revision;
        this.byName = byName;
    }

    /**
     * Restores rules with their revisions.
     *
     * @param revision of the rule set
     * @param rules with different names, each with a revision from 1 to that of the rule set
     */
    public static Rules of(long revision, Collection<StoredRule> rules) {
        var byName = new TreeMap<String, StoredRule>();
        for (var stored : rules) {
            if (stored.revision() < 1
                    || stored.revision() > revision
                    || byName.put(stored.rule().name(), stored) != null) {
                throw new IllegalArgumentException("rules of revision " + revision + " cannot contain '"
                        + stored.rule().name() + "' of revision " + stored.revision());
            }
        }
        return new Rules(revision, byName);
    }

    /**
     * Returns the revision of the rule set. Each change adds one; a restore that brings rules sets it to the revision of the
     * restore. No revision is used twice.
     */
    public long revision() {
        return revision;
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    public int size() {
        return byName.size();
    }

    public Optional<StoredRule> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns whether the store has as many rules as it can hold. */
    public boolean isFull() {
        return byName.size() >= Limits.RULES_MAX;
    }

    /** Returns a copy with this rule added, or in place of the rule with the same name, and with the next revision. */
    public Rules with(Rule rule) {
        var more = new TreeMap<>(byName);
        more.put(rule.name(), new StoredRule(rule, revision + 1));
        return new Rules(revision + 1, more);
    }

    /** Returns a copy without the rule of this name and with the next revision; returns this object if there is no such rule. */
    public Rules without(String name) {
        if (!byName.containsKey(name)) {
            return this;
        }
        var rest = new TreeMap<>(byName);
        rest.remove(name);
        return new Rules(revision + 1, rest);
    }

    /** Iterates by ascending name. */
    @Override
    public Iterator<StoredRule> iterator() {
        return Collections.unmodifiableCollection(byName.values()).iterator();
    }
}
