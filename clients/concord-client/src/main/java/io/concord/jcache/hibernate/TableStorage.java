package io.concord.jcache.hibernate;

import org.hibernate.engine.spi.SharedSessionContractImplementor;

/** Hibernate's timestamps of tables. The invalidations of a table's key decide about query results, so no clock does. */
final class TableStorage extends RegionStorage {
    TableStorage(RegionCache region) {
        super(region);
    }

    /** Answers for the result that the session has just read: with a time after all results, or before them. */
    @Override
    public Object getFromCache(Object table, SharedSessionContractImplementor session) {
        return TransactionContext.of(session).outdatesQuery.test(table) ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    @Override
    public void putIntoCache(Object table, Object timestamp, SharedSessionContractImplementor session) {
        TransactionContext.of(session).change(region, table, change -> {
            change.isTable = true;
            change.isInsert = false;
        });
    }
}
