/**
 * Counts the calls of a cache in this JVM. The counts go to JMX, to meters, and to the cluster for its operators.
 */
@NullMarked
package io.concord.cache.statistics;

import org.jspecify.annotations.NullMarked;
