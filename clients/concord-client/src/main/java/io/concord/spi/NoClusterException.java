package io.concord.spi;

/** Says that no endpoint serves a cache manager that has just opened. The message is a whole line for the application log. */
public final class NoClusterException extends Exception {
    private static final long serialVersionUID = 1;

    public NoClusterException(String message) {
        super(message, null, false, false);
    }
}
