package io.concord.caffeine;

import io.concord.cache.adapter.DirectCache;
import io.concord.spring.ConcordCacheManager;

/** Creates the {@link ConcordCaffeine} of a Spring application without Spring Boot. It needs {@code concord-spring-adapter}. */
public final class SpringCaffeine {
    private SpringCaffeine() {}

    /** Returns caches that follow Spring's transactions, use the manager's settings, and close with the manager. */
    public static ConcordCaffeine of(ConcordCacheManager manager) {
        return new ConcordCaffeine(manager.unwrap(DirectCache.Source.class));
    }
}
