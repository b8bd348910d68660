package io.concord.core.history;

/**
 * A policy in the store.
 *
 * @param horizon an entry of this policy that has no kept change has been the same, or absent, since this point
 */
public record StoredPolicy(HistoryPolicy policy, Point horizon) {
    public Scope scope() {
        return policy.scope();
    }

    /** Returns this policy with a horizon that is at or after a point. */
    public StoredPolicy notBefore(Point point) {
        return new StoredPolicy(policy, horizon.orLater(point));
    }
}
