package io.concord.core.access;

/**
 * A rule in force.
 *
 * @param revision of the rule set when this rule was created or last replaced
 */
public record StoredRule(Rule rule, long revision) {}
