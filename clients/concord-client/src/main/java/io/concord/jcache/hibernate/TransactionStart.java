package io.concord.jcache.hibernate;

/**
 * The beginning of a transaction. Its loads may come from a snapshot of that age.
 *
 * @param stamp of the connection
 * @param nanos by the connection's clock
 */
record TransactionStart(long stamp, long nanos) {}
