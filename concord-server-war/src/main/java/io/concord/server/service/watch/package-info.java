/**
 * Watches: a client receives every commit that concerns it, complete, in order and once. The list of recent commits in the state is
 * the buffer. A watch is therefore only a revision, a filter and a connection, and can resume at any node.
 */
@NullMarked
package io.concord.server.service.watch;

import org.jspecify.annotations.NullMarked;
