/**
 * Listeners by which an application observes its operations and the cluster. The Java client and the cache managers share them.
 */
@NullMarked
package io.concord.telemetry;

import org.jspecify.annotations.NullMarked;
