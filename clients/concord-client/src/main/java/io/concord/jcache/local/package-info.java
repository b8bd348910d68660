/** The operations of JCache on local values. Each operation decides on this instance's value, and each change evicts in all instances. */
@NullMarked
package io.concord.jcache.local;

import org.jspecify.annotations.NullMarked;
