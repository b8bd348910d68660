/** Tests of the bytes of keys and values, which must not change between releases. */
@NullMarked
package io.concord.jcache.codec;

import org.jspecify.annotations.NullMarked;
