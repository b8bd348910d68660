package io.concord.jcache.api;

/** The place where a cache keeps the results of methods. */
public enum Values {
    /** In the cluster, as copies that all instances read. */
    SHARED,
    /** In each instance, as the objects themselves. The cluster carries only invalidations. */
    LOCAL
}
