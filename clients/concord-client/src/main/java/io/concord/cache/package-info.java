/**
 * The cache engine: the rules for loads, changes, transactions and outages that all adapters share. {@code CACHE.md} in the root of the
 * project explains it. Neither this package nor those below it are API.
 */
@NullMarked
package io.concord.cache;

import org.jspecify.annotations.NullMarked;
