/** Commands that show earlier versions of entries, compare them and take changes back. They also manage the history policies. */
@NullMarked
package io.concord.cli.history;

import org.jspecify.annotations.NullMarked;
