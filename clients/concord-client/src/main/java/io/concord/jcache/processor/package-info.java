/**
 * Entry processors (JSR-107 §9). A processor runs in the client with the current entry, and its changes are stored by
 * compare-and-set. If another change comes first, the processor runs again.
 */
@NullMarked
package io.concord.jcache.processor;

import org.jspecify.annotations.NullMarked;
