/**
 * The Java client for the whole store: entries, transactions, watches, leases, locks, elections and services. It needs nothing
 * but the JDK, and begins with {@link io.concord.client.Concord#connect}.
 */
@NullMarked
package io.concord.client;

import org.jspecify.annotations.NullMarked;
