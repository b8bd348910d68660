/**
 * The bytes of what both the log and the HTTP interface contain: entries, names, ranges, preconditions and expiries. Other
 * formats are built from them. This package depends only on the model and the primitives.
 */
@NullMarked
package io.concord.core.wire;

import org.jspecify.annotations.NullMarked;
