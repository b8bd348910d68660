/** Tests that a near cache serves entries from memory, and never older ones than its bound allows. */
@NullMarked
package io.concord.cache.near;

import org.jspecify.annotations.NullMarked;
