/**
 * Keeps the results of cached methods in the application's memory. The cluster carries only their invalidations.
 */
@NullMarked
package io.concord.cache.local;

import org.jspecify.annotations.NullMarked;
