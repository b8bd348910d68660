/**
 * The state machine. Commands are applied one at a time, in the order of the log, and lead to the same state on every replica.
 * The state is immutable, so that a reader or a snapshot gets a consistent view without copying it.
 */
@NullMarked
package io.concord.core.state;

import org.jspecify.annotations.NullMarked;
