/**
 * The part of the cache that Concord's adapters for frameworks use from other jars. It is not API. A lease is the two seconds for which an instance may answer from memory.
 */
@NullMarked
package io.concord.cache.adapter;

import org.jspecify.annotations.NullMarked;
