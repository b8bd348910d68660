package io.concord.cli.dev.keys;

import java.util.Map;
import java.util.TreeMap;

/**
 * The claims of a token. They are not checked, because tests also need tokens that a server must refuse.
 *
 * @param values claim names and values; an {@link java.time.Instant} becomes a JWT numeric date
 */
public record TokenClaims(Map<String, Object> values) {
    /** Issuer of the tokens of a local cluster. */
    public static final String ISSUER = "https://concord.dev.local";

    /** Audience of every Concord token. */
    public static final String AUDIENCE = "concord";

    /** Copies the map. */
    public TokenClaims {
        values = Map.copyOf(values);
    }

    /** Returns these claims with one added or replaced. */
    public TokenClaims with(String name, Object value) {
        var changed = new TreeMap<>(values);
        changed.put(name, value);
        return new TokenClaims(changed);
    }

    /** Returns these claims without the given one. */
    public TokenClaims without(String name) {
        var changed = new TreeMap<>(values);
        changed.remove(name);
        return new TokenClaims(changed);
    }
}
