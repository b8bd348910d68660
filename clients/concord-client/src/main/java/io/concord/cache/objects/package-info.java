/**
 * Walks the application's objects to hash, weigh, copy or show them. Each walk takes time in proportion to the objects.
 */
@NullMarked
package io.concord.cache.objects;

import org.jspecify.annotations.NullMarked;
