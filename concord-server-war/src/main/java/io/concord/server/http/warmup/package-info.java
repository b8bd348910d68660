/**
 * The requests that a node sends to itself before it is ready. They make the JVM load the code that the first callers
 * will need.
 */
@NullMarked
package io.concord.server.http.warmup;

import org.jspecify.annotations.NullMarked;
