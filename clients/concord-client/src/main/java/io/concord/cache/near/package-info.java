/**
 * Keeps copies of a cache's shared entries in the memory of its clients. It is off unless it is configured, and has three modes:
 *
 * <ul>
 *   <li><i>Validated</i>: the cluster confirms the copy at each read.
 *   <li><i>Bounded</i>: a watch ensures that the copy is not older than a bound.
 *   <li><i>Coherent</i>: the cluster lends the entry to the client, and recalls this <i>loan</i> before the entry changes.
 * </ul>
 *
 * <p>A <i>lease</i> here is the store's lease, to which an entry can be attached.
 */
@NullMarked
package io.concord.cache.near;

import org.jspecify.annotations.NullMarked;
