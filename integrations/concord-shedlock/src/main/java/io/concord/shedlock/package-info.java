/**
 * A lock provider for ShedLock, which lets only one instance of an application run a scheduled task. It begins with {@link
 * io.concord.shedlock.ConcordLockProvider}.
 */
@NullMarked
package io.concord.shedlock;

import org.jspecify.annotations.NullMarked;
