/**
 * The public API beyond JSR-107: additional operations of caches, and exceptions that say whether anything was changed. This
 * package is stable between releases; all others in the jar are not.
 */
@NullMarked
package io.concord.jcache.api;

import org.jspecify.annotations.NullMarked;
