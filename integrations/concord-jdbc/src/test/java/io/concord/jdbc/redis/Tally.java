package io.concord.jdbc.redis;

import java.io.Serializable;

/** A counter or a one-time code, in a bean that its callers can change. */
final class Tally implements Serializable {
    private static final long serialVersionUID = 1;

    int count;

    /** For Jackson. */
    Tally() {}

    Tally(int count) {
        this.count = count;
    }

    @Override
    public String toString() {
        return String.valueOf(count);
    }
}
