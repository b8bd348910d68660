/**
 * Lists and evaluates feature flags, and previews their changes, with the evaluator that applications use. These requests write
 * nothing: a flag is saved like any other entry.
 */
@NullMarked
package io.concord.server.http.flags;

import org.jspecify.annotations.NullMarked;
