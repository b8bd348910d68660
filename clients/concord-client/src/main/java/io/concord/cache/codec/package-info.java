/**
 * Converts keys and values to the form that the store keeps. Native types have a format with a tag; other objects use Java
 * serialization with a filter. Equal keys have equal bytes, or are refused.
 */
@NullMarked
package io.concord.cache.codec;

import org.jspecify.annotations.NullMarked;
