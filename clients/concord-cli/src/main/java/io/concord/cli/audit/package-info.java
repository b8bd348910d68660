/**
 * The commands {@code concord audit …}, which check audit logs of servers as files. They do not contact the cluster, so that a
 * check need not trust the servers that wrote the log.
 */
@NullMarked
package io.concord.cli.audit;

import org.jspecify.annotations.NullMarked;
