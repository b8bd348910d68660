/**
 * The listeners of JSR-107 (chapter 8). A watch on the cache's namespace notifies them, so they also receive changes by other
 * JVMs. Synchronous listeners run in the order of revisions, and a write waits for them.
 */
@NullMarked
package io.concord.jcache.event;

import org.jspecify.annotations.NullMarked;
