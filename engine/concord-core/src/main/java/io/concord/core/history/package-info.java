/**
 * The values of the history: policies, kept changes, and points in the past. Commands, snapshots and backups share their binary
 * format.
 */
@NullMarked
package io.concord.core.history;

import org.jspecify.annotations.NullMarked;
