/**
 * Gives the engine its local values. It connects the three packages below it: the values, the subscription and the sending.
 */
@NullMarked
package io.concord.cache.local;

import org.jspecify.annotations.NullMarked;
