/**
 * Java serialization within the filter, also for classes that are not serializable or have changed.
 */
@NullMarked
package io.concord.cache.codec.serial;

import org.jspecify.annotations.NullMarked;
