package io.concord.core.flags;

/** A change that a flag does not allow. The message states the fact; the caller adds what its user can do. */
public final class RefusedChangeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reasons for a refusal. */
    public enum Cause {
        UNKNOWN_VARIANT,
        OWN_RULES,
        OTHER_SHARES,
        NO_OTHER_VARIANT,
        SEVERAL_OTHER_VARIANTS,
        LARGE_WEIGHTS
    }

    private final Cause kind;

    RefusedChangeException(Cause kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Cause cause() {
        return kind;
    }
}
