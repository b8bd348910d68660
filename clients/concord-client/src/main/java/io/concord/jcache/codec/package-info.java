/**
 * The classes of the codec whose names are part of stored values, so they cannot move. The rest is in {@code io.concord.cache.codec}.
 */
@NullMarked
package io.concord.jcache.codec;

import org.jspecify.annotations.NullMarked;
