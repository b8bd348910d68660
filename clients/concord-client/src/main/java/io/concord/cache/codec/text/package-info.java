/**
 * The tags and texts of the native types, which keys and values share.
 */
@NullMarked
package io.concord.cache.codec.text;

import org.jspecify.annotations.NullMarked;
