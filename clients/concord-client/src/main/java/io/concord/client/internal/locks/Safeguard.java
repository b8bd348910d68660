package io.concord.client.internal.locks;

/** Rules of locks and leaders that the simulation switches off, to show that it finds the fault. A real client has all of them. */
enum Safeguard {
    /** A thread cannot lock again what it has lost. */
    REENTER_ONLY_IF_HELD,
    /** A time to live counts from when its request was sent. */
    COUNT_FROM_SENDING,
    /** A leader is told to stop also when it ends its term itself. */
    NOTICE_AT_EVERY_END,
    /** A leadership is released only when its leader has stopped. */
    RELEASE_AFTER_STOP,
    /** A term starts only when the client's last one has stopped. */
    START_AFTER_LAST_STOP,
    /** A request that was given up is withdrawn until the cluster confirms that. */
    WITHDRAW_UNTIL_CONFIRMED,
    /** The time to wait is taken off the time to live. */
    TRIM_TTL
}
