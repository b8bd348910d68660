/**
 * Sends this instance's evictions and announcements as notices. It resends them until a leader confirms them.
 */
@NullMarked
package io.concord.cache.local.sending;

import org.jspecify.annotations.NullMarked;
