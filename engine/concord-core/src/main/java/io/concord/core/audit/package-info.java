/**
 * The hash chain of the audit log: the format of a line, how each line is bound to the one before, and how the files of a log are
 * checked. Servers write and the command line verifies with the same code, so that the two cannot differ.
 */
@NullMarked
package io.concord.core.audit;

import org.jspecify.annotations.NullMarked;
