package io.concord.core.flags;

import org.jspecify.annotations.Nullable;

/** A rule of JsonLogic, compiled once and applied often. Its values are texts, booleans, {@link Numbers}, lists, maps and null. */
@FunctionalInterface
interface Rule {
    /**
     * Returns the value of the rule.
     *
     * @param data what variables refer to: {@link Facts}, or the element of a list
     */
    @Nullable Object apply(@Nullable Object data);
}
