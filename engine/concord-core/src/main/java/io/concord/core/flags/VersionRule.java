package io.concord.core.flags;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares two versions: flagd's operation {@code sem_ver}. It keeps the last version of each side, because parsing takes longer
 * than all the rest, and most evaluations have the same versions.
 */
final class VersionRule implements Rule {
    /** A server keeps compiled rules, so they must not keep large texts of its callers. */
    private static final int KEPT_CHARACTERS_MAX = 64;

    private final List<Rule> arguments;
    private volatile Parsed left = Parsed.of("");
    private volatile Parsed right = left;

    /** @param arguments a version, a relation and a version */
    VersionRule(List<Rule> arguments) {
        this.arguments = arguments;
    }

    /** @param version empty if the text is not a version */
    private record Parsed(String text, Optional<SemanticVersion> version) {
        static Parsed of(String text) {
            return new Parsed(text, SemanticVersion.parse(text));
        }
    }

    /** Returns null if an argument is invalid. */
    @Override
    public @Nullable Object apply(@Nullable Object data) {
        if (arguments.size() != 3) {
            return null;
        }
        var one = left;
        var oneText = text(0, data);
        if (!one.text().equals(oneText)) {
            one = Parsed.of(oneText);
            left = oneText.length() <= KEPT_CHARACTERS_MAX ? one : left;
        }
        var other = right;
        var otherText = text(2, data);
        if (!other.text().equals(otherText)) {
            other = Parsed.of(otherText);
            right = otherText.length() <= KEPT_CHARACTERS_MAX ? other : right;
        }
        if (one.version().isEmpty() || other.version().isEmpty()) {
            return null;
        }
        return one.version().get().is(text(1, data), other.version().get());
    }

    private String text(int index, @Nullable Object data) {
        return Operations.text(arguments.get(index).apply(data));
    }
}
