package io.concord.cache.adapter;

/** A {@link io.concord.jcache.api.CallContext} implements this if its framework can report the start of a transaction. */
public interface ReportedStart {
    /** Returns whether the thread has a transaction whose start is known. Otherwise the age of its data is an estimate. */
    boolean hasReportedStart();
}
