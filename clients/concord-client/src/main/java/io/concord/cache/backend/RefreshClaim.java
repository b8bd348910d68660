package io.concord.cache.backend;

/** One caller's exclusive right to reload a local value that is due for a refresh. All other callers get the present value meanwhile. */
public interface RefreshClaim {
    /** Returns the present value in its stored form. It was valid after {@link #stamp} was taken. */
    Object value();

    /** Returns the stamp for the fill. */
    long stamp();

    /** Drops the present value, unless a fill has replaced it. */
    void succeed();

    /** Keeps the present value. The next refresh is due after another {@code refresh-after}. */
    void postpone();

    /** Keeps the present value, and leaves the refresh to the next caller. */
    void cancel();
}
