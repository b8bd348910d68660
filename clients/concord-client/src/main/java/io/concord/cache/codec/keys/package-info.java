/**
 * Names keys, and decides whether all equal keys have the same name.
 */
@NullMarked
package io.concord.cache.codec.keys;

import org.jspecify.annotations.NullMarked;
