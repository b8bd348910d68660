package io.concord.client;

/** Signals that a {@link Codec} cannot read the value of an entry. The message names the key, but never shows the value. */
public final class UndecodableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UndecodableException(String message, Throwable cause) {
        super(message, cause);
    }
}
