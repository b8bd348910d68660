package io.concord.spring.boot;

import io.concord.spring.ConcordCacheManagerBuilder;

/**
 * Customizes the builder of the cache manager after the properties have been applied, for example with an executor or a tag
 * resolver. Beans of this type are called in their order.
 */
@FunctionalInterface
public interface ConcordCacheManagerBuilderCustomizer {
    /** Changes the builder. Must not call {@code build}. */
    void customize(ConcordCacheManagerBuilder builder);
}
