package io.concord.client;

import io.concord.core.protocol.ErrorCode;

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

    /** Returns whether this failure is a refusal with one of these codes. */
    static boolean is(Throwable failure, ErrorCode... codes) {
        for (var code : codes) {
            if (failure instanceof RefusedException refused && refused.code.equals(code.code())) {
                return true;
            }
        }
        return false;
    }
}
