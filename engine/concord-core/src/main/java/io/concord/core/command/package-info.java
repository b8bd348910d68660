/**
 * The commands in the log, and the operations and outcomes of administration, as sealed types with one binary codec each. Every
 * format begins with a version and is frozen by golden files, because logs outlive a release.
 */
@NullMarked
package io.concord.core.command;

import org.jspecify.annotations.NullMarked;
