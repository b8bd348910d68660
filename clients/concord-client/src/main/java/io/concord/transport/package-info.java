/**
 * The connection to a cluster: batches over HTTP/1.1, endpoints and their failures, watches and retries. It knows the operations
 * and their outcomes, but no caches.
 */
@NullMarked
package io.concord.transport;

import org.jspecify.annotations.NullMarked;
