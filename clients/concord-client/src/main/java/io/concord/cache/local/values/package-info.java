/**
 * The objects of one local cache in memory, with the invalidations and the lease that make them valid. These classes send no request.
 */
@NullMarked
package io.concord.cache.local.values;

import org.jspecify.annotations.NullMarked;
