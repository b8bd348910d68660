package io.concord.client;

/** Signals that the cluster refused a request. Nothing was changed. A retry is refused, too, until the cause is removed. */
public final class RefusedException extends ConcordException {
    private static final long serialVersionUID = 1;

    private final String code;

    public RefusedException(String code, String message) {
        super(message, null);
        this.code = code;
    }

    /** Returns the stable code of the refusal, such as {@code forbidden}, {@code lock-held} or {@code namespace-not-found}. */
    public String code() {
        return code;
    }
}
