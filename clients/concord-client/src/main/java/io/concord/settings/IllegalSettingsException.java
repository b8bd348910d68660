package io.concord.settings;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Signals that the settings of a client are invalid. The message has all problems; no connection was opened. */
public final class IllegalSettingsException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final transient List<String> problems;

    public IllegalSettingsException(List<String> problems, @Nullable Throwable cause) {
        super(
                "no connection to Concord: " + problems.size() + (problems.size() == 1 ? " problem" : " problems")
                        + " in the settings\n  - " + String.join("\n  - ", problems),
                cause);
        this.problems = List.copyOf(problems);
    }

    /** Returns one sentence for each problem: the key, the rule, the value unless it is a secret, and what to do. */
    public List<String> problems() {
        return problems;
    }
}
