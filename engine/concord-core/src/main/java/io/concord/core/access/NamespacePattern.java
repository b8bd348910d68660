package io.concord.core.access;

import io.concord.core.model.Namespace;
import java.util.Optional;

/**
 * The namespaces that a grant applies to: all, written {@code *}, those with a prefix, written {@code shop.**}, or the one with this
 * name. A namespace whose name looks like a pattern cannot be selected alone.
 */
public record NamespacePattern(String text) {
    private static final String EVERY = "*";

    public static final NamespacePattern ALL = new NamespacePattern(EVERY);

    public NamespacePattern {
        // Checks the name.
        new Namespace(text);
    }

    /** Returns the name or the pattern with a prefix; empty if all namespaces match. */
    public Optional<Namespace> only() {
        return isAll() ? Optional.empty() : Optional.of(new Namespace(text));
    }

    public boolean isAll() {
        return text.equals(EVERY);
    }

    @Override
    public String toString() {
        return new Namespace(text).toString();
    }
}
