package io.concord.core.model;

/**
 * When an entry expires: never, at a deadline, or with its lease. An entry with a lease has no deadline of its own.
 *
 * @param deadlineMillis in the cluster's time; {@link #NEVER} without a deadline
 * @param leaseId 0 without a lease
 */
public record Lifetime(long deadlineMillis, long leaseId) {
    public static final long NEVER = Long.MAX_VALUE;
    public static final Lifetime FOREVER = new Lifetime(NEVER, 0);

    public Lifetime {
        if (deadlineMillis < 1 || leaseId < 0 || (leaseId > 0 && deadlineMillis != NEVER)) {
            throw new InvalidValueException("an entry has the deadline " + deadlineMillis + " and the lease " + leaseId
                    + "; the deadline must be at least 1, the lease id at least 0, and only one of them may be set");
        }
    }

    public static Lifetime until(long deadlineMillis) {
        return new Lifetime(deadlineMillis, 0);
    }

    public static Lifetime ofLease(long leaseId) {
        return new Lifetime(NEVER, leaseId);
    }

    public boolean hasDeadline() {
        return deadlineMillis != NEVER;
    }

    public boolean hasLease() {
        return leaseId > 0;
    }
}
