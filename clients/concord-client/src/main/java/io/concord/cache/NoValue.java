package io.concord.cache;

/** Tells all callers of a load that the loader has no value. Nothing is cached. */
public final class NoValue extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NoValue() {
        super(null, null, false, false);
    }
}
