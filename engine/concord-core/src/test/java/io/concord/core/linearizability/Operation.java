package io.concord.core.linearizability;

/**
 * One operation of one client: the request, the result, and when each was sent. All times come from one clock, in any unit. An
 * operation precedes another only if it returned before, not when, the other was invoked.
 *
 * <p>A transaction is recorded as one operation for each of its keys, with equal times and with the request ids of {@link #part}.
 *
 * @param requestId identifies a write in the {@link Witness}; all attempts of a retried write are one operation
 * @param returned when the answer arrived; for an unknown outcome, the last moment at which the operation may have happened
 */
public record Operation(
        String client, String key, Action action, String requestId, long invoked, long returned, Result result) {
    /** The return time of an operation that may still happen at any time. */
    public static final long NEVER = Long.MAX_VALUE;

    public Operation {
        if (returned < invoked) {
            throw new IllegalArgumentException(
                    action + " of '" + key + "' returned at " + returned + ", before its invocation at " + invoked);
        }
        if (!fits(action, result)) {
            throw new IllegalArgumentException("'" + result + "' is no answer to " + action + " of '" + key + "'");
        }
    }

    /** Returns this operation with another result. */
    public Operation with(Result changed) {
        return new Operation(client, key, action, requestId, invoked, returned, changed);
    }

    /** Returns the request id for one key of a transaction. */
    public static String part(String commit, String key) {
        return commit + "/" + key;
    }

    /** Returns the id of the transaction that this operation is a part of, or the request id if there is none. */
    String commit() {
        int end = requestId.indexOf('/');
        return end < 0 ? requestId : requestId.substring(0, end);
    }

    /** Returns whether the store answered the operation. */
    public boolean isAnswered() {
        return !(result instanceof Result.Unknown) && !(result instanceof Result.NotApplied);
    }

    @Override
    public String toString() {
        return "[" + invoked + " .. " + (returned == NEVER ? "" : returned) + "] " + client + ": " + action + " '" + key
                + "' -> " + result;
    }

    private static boolean fits(Action action, Result result) {
        if (result instanceof Result.Unknown || result instanceof Result.NotApplied) {
            return true;
        }
        if (action instanceof Action.Get) {
            return result instanceof Result.Found || result instanceof Result.Absent;
        }
        if (result instanceof Result.PreconditionFailed) {
            return true;
        }
        return action instanceof Action.Put ? result instanceof Result.Written : result instanceof Result.Deleted;
    }
}
