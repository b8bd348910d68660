/**
 * Locks and leader events for Spring Integration, which all instances of an application share. It begins with {@link
 * io.concord.spring.integration.ConcordLockRegistry} and {@link io.concord.spring.integration.ConcordLeaderInitiator}.
 */
@NullMarked
package io.concord.spring.integration;

import org.jspecify.annotations.NullMarked;
