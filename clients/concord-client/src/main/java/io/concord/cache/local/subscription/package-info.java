/**
 * Receives the invalidations of other instances, and renews the lease. One subscriber serves all local caches of a connection.
 */
@NullMarked
package io.concord.cache.local.subscription;

import org.jspecify.annotations.NullMarked;
