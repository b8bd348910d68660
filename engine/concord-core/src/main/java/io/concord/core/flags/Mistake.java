package io.concord.core.flags;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A mistake in the definition of a flag.
 *
 * @param isFatal whether the flag cannot be evaluated at all. With other mistakes it works as in flagd, but hardly as intended
 * @param name the unknown name, if that is the mistake
 * @param known the names that are allowed in its place
 */
public record Mistake(int line, String cause, boolean isFatal, String name, List<String> known) {

    public static Mistake of(Node where, String cause) {
        return new Mistake(where.line(), cause, false, "", List.of());
    }

    /** Returns the mistake of an unknown name, where {@code what} is a word such as {@code operation}. */
    public static Mistake unknown(Node where, String what, String name, Collection<String> known) {
        return new Mistake(where.line(), "unknown " + what + " '" + name + "'", false, name, List.copyOf(known));
    }

    /** Returns this mistake as one with which the flag cannot be evaluated. */
    public Mistake fatal() {
        return new Mistake(line, cause, true, name, known);
    }

    /** Returns the line and the {@link #message}. */
    public String describe(BiFunction<String, Collection<String>, Optional<String>> nearest) {
        return "line " + line + ": " + message(nearest);
    }

    /** Returns the cause. For an unknown name it adds the known one that the function suggests, or else all. */
    public String message(BiFunction<String, Collection<String>, Optional<String>> nearest) {
        if (known.isEmpty()) {
            return cause;
        }
        return nearest.apply(name, known)
                .map(meant -> cause + "; did you mean '" + meant + "'?")
                .orElseGet(() -> cause + "; use one of " + String.join(", ", known));
    }

    @Override
    public String toString() {
        return describe((unknown, names) -> Optional.empty());
    }
}
