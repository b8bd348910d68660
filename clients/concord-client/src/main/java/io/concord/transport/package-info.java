/**
 * The connection to a cluster: batches over HTTP/1.1, endpoints and their failures, watches and retries. It carries the operations of
 * all clients, including those of caches, and tracks the numbers that order a cache's invalidations. It keeps no cached values, and
 * does not depend on the cache engine.
 */
@NullMarked
package io.concord.transport;

import org.jspecify.annotations.NullMarked;
