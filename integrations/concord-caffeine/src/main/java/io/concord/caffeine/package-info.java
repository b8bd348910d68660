/**
 * The caches of Caffeine and Guava on Concord's engine, so that an invalidation reaches all instances of an application. Begin with
 * {@link io.concord.caffeine.ConcordCaffeine}.
 */
@NullMarked
package io.concord.caffeine;

import org.jspecify.annotations.NullMarked;
