/**
 * The leader's memory of the evictions of local values. It reads the state, but is not replicated, and ends with the leader's term.
 */
@NullMarked
package io.concord.core.relay;

import org.jspecify.annotations.NullMarked;
