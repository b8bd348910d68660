/**
 * Decides which classes a cache may serialize and deserialize.
 */
@NullMarked
package io.concord.cache.codec.filter;

import org.jspecify.annotations.NullMarked;
