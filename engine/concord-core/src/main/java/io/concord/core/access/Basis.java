package io.concord.core.access;

import java.util.List;
import java.util.Map;

/**
 * A grant that applies to a caller, and its source.
 *
 * @param claims the caller's claims that were inserted into the key pattern, by name
 * @param key the key, or the prefix of keys, that the pattern results in with these claims
 */
public record Basis(Source source, Grant grant, Map<String, String> claims, String key) {
    public Basis {
        claims = Map.copyOf(claims);
    }

    /** The source of a grant. */
    public sealed interface Source {}

    /** A built-in role. */
    public record OfRole(Role role) implements Source {}

    /**
     * An access rule.
     *
     * @param position of the grant in the rule, from 0
     * @param grantee the first grantee of the rule that includes the caller
     */
    public record OfRule(StoredRule rule, int position, Grantee grantee) implements Source {}

    /** The caller's token; {@code position} is that of the grant in the token, from 0. */
    public record OfToken(int position) implements Source {}

    /** A grant that does not apply, because the caller's token lacks a claim or has an unusable value for it. */
    public record Unusable(Source source, Grant grant, String claim, boolean missing) {}

    /** Returns {@link #key}, followed by {@code **} if it is a prefix. */
    public String resolvedKey() {
        return grant.key().isPrefix() ? key + KeyPattern.ALL.text() : key;
    }

    boolean concerns(Permission permission) {
        return permission.verb().isIn(grant.verbs());
    }

    Span span() {
        return grant.key().isPrefix() ? Span.ofPrefix(key) : Span.ofKey(key);
    }

    /** The grants of a caller, usable and unusable. */
    record All(List<Basis> usable, List<Unusable> unusable) {}
}
