/**
 * The public API of caches beyond JSR-107: additional operations, and exceptions that say whether anything was changed. This package
 * is stable between releases. The jar has further API, such as {@code io.concord.client} and {@code io.concord.telemetry}, but the
 * engine in {@code io.concord.cache} is not API.
 */
@NullMarked
package io.concord.jcache.api;

import org.jspecify.annotations.NullMarked;
