/**
 * Sends one cache's requests to the cluster: it opens the cache's namespace, and reads, writes and evicts its entries. Local values,
 * shared values and JCache's operations all build on these requests.
 */
@NullMarked
package io.concord.cache.cluster;

import org.jspecify.annotations.NullMarked;
