/**
 * Leases, locks, semaphores and elections. {@code LockState} decides about each request without threads or clocks, and the other
 * classes adapt it.
 */
@NullMarked
package io.concord.client.internal.locks;

import org.jspecify.annotations.NullMarked;
