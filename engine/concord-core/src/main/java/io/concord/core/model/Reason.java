package io.concord.core.model;

/** The rule for the reason of a write, which the history keeps: any well-formed text of up to 1,024 bytes; empty for none. */
public final class Reason {
    private static final TextRule RULE = TextRule.unicode("reason", 0, Limits.REASON_BYTES_MAX);

    private Reason() {}

    /**
     * Returns the reason if it is valid.
     *
     * @throws InvalidValueException if it is not
     */
    public static String check(String reason) {
        return RULE.check(reason);
    }
}
