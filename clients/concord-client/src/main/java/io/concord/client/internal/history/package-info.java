/**
 * The history of entries, and the edits that change many entries in one commit. Each call is an HTTP request of its own.
 */
@NullMarked
package io.concord.client.internal.history;

import org.jspecify.annotations.NullMarked;
