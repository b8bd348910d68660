package io.concord.cli.flags;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.core.flags.Flag;
import io.concord.core.flags.FlagSet;
import io.concord.core.flags.Mistake;
import io.concord.core.flags.SharedRules;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.Spelling;
import jakarta.json.Json;
import jakarta.json.JsonObjectBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A mistake in a flag, as the commands show it.
 *
 * @param flag the key of the flag or of the shared rules; empty for a file as a whole
 */
record Finding(String flag, Mistake mistake) {

    /** A comparison of two names takes the product of their lengths. */
    private static final int COMPARED_LENGTH_MAX = 200;

    static List<Finding> of(String flag, List<Mistake> mistakes) {
        return mistakes.stream().map(mistake -> new Finding(flag, mistake)).toList();
    }

    static List<Finding> of(Flag flag) {
        return of(flag.key(), flag.mistakes());
    }

    /** Returns the mistakes of the shared rules and of all flags. */
    static List<Finding> of(FlagSet set) {
        var findings = new ArrayList<>(of(SharedRules.KEY, set.shared().mistakes()));
        set.flags().values().forEach(flag -> findings.addAll(of(flag)));
        return findings;
    }

    /** Returns the flag with this key, or fails with the nearest key. */
    static <T> T require(String key, Map<String, T> flags, String where) {
        var flag = flags.get(key);
        if (flag == null) {
            throw new CommandFailure(
                    ExitCodes.NOT_FOUND,
                    "there is no flag '" + key + "' " + where
                            + nearest(key, flags.keySet())
                                    .map(meant -> "; did you mean '" + Escaped.text(meant) + "'?")
                                    .orElse(""));
        }
        return flag;
    }

    private static Optional<String> nearest(String name, Collection<String> known) {
        return name.length() > COMPARED_LENGTH_MAX ? Optional.empty() : Spelling.nearest(name, known);
    }

    JsonObjectBuilder json() {
        return Json.createObjectBuilder()
                .add("flag", flag)
                .add("line", mistake.line())
                .add("message", toString());
    }

    @Override
    public String toString() {
        return Escaped.text((flag.isEmpty() ? "" : "'" + flag + "', ") + mistake.describe(Finding::nearest));
    }
}
