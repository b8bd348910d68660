/**
 * The resources for the history: versions, differences and policies. Also those of the edits, which change many entries in one
 * commit: undo, import, copy and move.
 */
@NullMarked
package io.concord.server.http.history;

import org.jspecify.annotations.NullMarked;
