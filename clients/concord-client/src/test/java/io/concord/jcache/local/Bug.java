package io.concord.jcache.local;

/** The bugs that the simulation plants around the real classes. {@link SubscriberSafeguard} has those inside them. */
enum Bug {
    NONE,
    // In the members
    ANSWER_AT_COMMIT,
    FIRST_CONFIRMATION_WINS,
    REPLAY_SKIPS_WAIT,
    SECOND_EVICT_SHARES_STAMP,
    SUBSCRIBERS_FROM_OLD_VIEW,
    IGNORE_SUSPENDED,
    COUNT_FROM_PROPOSAL,
    NEW_LEADER_SKIPS_TERM,
    RENEW_WITHOUT_BARRIER,
    RENEW_SUSPENDED,
    RENEW_UNKNOWN,
    REUSE_ID,
    IGNORE_FORGOTTEN,
    // In the connection
    PUBLISH_BEFORE_DROP,
    CONFIRM_CONNECTION_STAMP,
    EARLIER_RENEWAL_SERVES,
    PUT_TAKES_LATER_STAMP,
    CLIENT_CLOCK_STOPS,
    // In the caller
    STAMP_AFTER_LOAD,
    JOIN_OVERTAKEN_LOAD,
    JOIN_WITHOUT_LEASE
}
