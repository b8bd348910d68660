/**
 * Keeps entries of a cache in the memory of its clients. Either the cluster validates them at each read, or a watch ensures that
 * they are not older than a bound. Off unless it is configured.
 */
@NullMarked
package io.concord.cache.near;

import org.jspecify.annotations.NullMarked;
