/**
 * Takes the application's objects apart and builds them again, without loading a lazy part of an entity.
 */
@NullMarked
package io.concord.cache.codec.reflect;

import org.jspecify.annotations.NullMarked;
