/**
 * The interfaces between the engine and the places that hold its values. The engine reaches the cluster and the clock only through them,
 * so a simulation can run it.
 */
@NullMarked
package io.concord.cache.backend;

import org.jspecify.annotations.NullMarked;
