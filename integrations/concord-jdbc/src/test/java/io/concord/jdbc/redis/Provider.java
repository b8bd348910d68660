package io.concord.jdbc.redis;

/** The cache of an instance. The runs of a test with Redis prove that the test expects what Redis does. */
enum Provider {
    REDIS_JDK,
    REDIS_JSON,
    CONCORD
}
