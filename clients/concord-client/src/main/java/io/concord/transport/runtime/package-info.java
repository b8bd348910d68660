/**
 * The threads, timers and failures that all parts of the transport share. It sends nothing itself.
 */
@NullMarked
package io.concord.transport.runtime;

import org.jspecify.annotations.NullMarked;
