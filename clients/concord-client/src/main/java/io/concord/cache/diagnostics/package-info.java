/**
 * Warns if the application misuses a cache. Nothing here decides whether a value stays.
 */
@NullMarked
package io.concord.cache.diagnostics;

import org.jspecify.annotations.NullMarked;
