package io.concord.core.flags;

import org.jspecify.annotations.Nullable;

/**
 * The result of an evaluation.
 *
 * @param variant null if the caller gets its own default value
 * @param error the cause if the reason is {@link Reason#ERROR}; otherwise empty
 */
public record Evaluation(@Nullable String variant, Reason reason, String error) {

    /** The reasons of OpenFeature that occur. */
    public enum Reason {
        STATIC,
        DEFAULT,
        TARGETING_MATCH,
        DISABLED,
        ERROR
    }
}
