/**
 * The requests to one cache's namespace in the cluster. Local values, shared values and JCache's operations all build on them.
 */
@NullMarked
package io.concord.cache.cluster;

import org.jspecify.annotations.NullMarked;
