/**
 * Reads the files and configuration objects of other JCache providers. The package needs no class of those providers, and creates
 * no cache.
 */
@NullMarked
package io.concord.jcache.foreign;

import org.jspecify.annotations.NullMarked;
