/**
 * The part of the engine that Concord's adapters in other jars extend. It is not API.
 */
@NullMarked
package io.concord.cache.adapter;

import org.jspecify.annotations.NullMarked;
