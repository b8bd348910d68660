/**
 * The values of the store: keys, values, entries and their limits. Immutable, validated on construction, and independent of any
 * clock, codec or transport.
 */
@NullMarked
package io.concord.core.model;

import org.jspecify.annotations.NullMarked;
