package io.concord.core.access;

import io.concord.core.model.Namespace;
import java.util.Optional;

/**
 * The namespaces that a grant applies to: all, written {@code *}, or the one with this name. A namespace whose name is {@code *}
 * cannot be selected alone.
 */
public record NamespacePattern(String text) {
    private static final String EVERY = "*";

    public static final NamespacePattern ALL = new NamespacePattern(EVERY);

    public NamespacePattern {
        // Checks the name.
        new Namespace(text);
    }

    /** Returns the only namespace that matches; empty if all do. */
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
