/**
 * Encodes, copies and compares values.
 */
@NullMarked
package io.concord.cache.codec.values;

import org.jspecify.annotations.NullMarked;
