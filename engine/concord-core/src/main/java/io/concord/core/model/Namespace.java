package io.concord.core.model;

/**
 * The name of a set of keys: 1 to 255 bytes of any well-formed text. Ordered by code point. {@link #toString} is escaped for
 * logs, {@link #name} is the name itself.
 */
public record Namespace(String name) implements Comparable<Namespace> {
    private static final TextRule RULE = TextRule.unicode("namespace", 1, Limits.NAMESPACE_BYTES_MAX);

    public static final String WILDCARD = "**";

    /** The namespace of keys for which none is given. */
    public static final Namespace DEFAULT = new Namespace("default");

    public Namespace {
        RULE.check(name);
    }

    /** Returns whether this name stands for all namespaces with a prefix, as {@code shop.**} does in a grant. */
    public boolean isPattern() {
        return name.length() > WILDCARD.length() && name.endsWith(WILDCARD);
    }

    /** Returns the prefix of a pattern, or else the name. */
    public String stem() {
        return isPattern() ? name.substring(0, name.length() - WILDCARD.length()) : name;
    }

    /** Returns whether this is the other name, or a pattern for it. */
    public boolean includes(Namespace other) {
        return isPattern() ? other.stem().startsWith(stem()) : equals(other);
    }

    /** Returns the name as one word of a command that a message advises. */
    public String forShell() {
        return name.matches("[\\w.:/][\\w.:/-]*") ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    @Override
    public int compareTo(Namespace other) {
        return CodePointOrder.compare(name, other.name);
    }

    @Override
    public String toString() {
        return Escaped.text(name);
    }
}
