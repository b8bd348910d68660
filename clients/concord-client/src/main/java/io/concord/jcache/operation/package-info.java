/**
 * JCache's operations on shared entries, with their loader, writer and entry processors. They build on the requests of
 * {@code io.concord.cache.cluster}.
 */
@NullMarked
package io.concord.jcache.operation;

import org.jspecify.annotations.NullMarked;
