/**
 * Resolves the settings of a cache from its creator, its framework and the client. The order is the table in {@code
 * docs/reference/cache-settings.md}.
 */
@NullMarked
package io.concord.cache.setup;

import org.jspecify.annotations.NullMarked;
