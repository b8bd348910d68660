/**
 * Follows every request from its arrival to its answer and reports it to the audit log and the metrics.
 * Records no headers and no bodies.
 */
@NullMarked
package io.concord.server.http.audit;

import org.jspecify.annotations.NullMarked;
