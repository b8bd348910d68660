/** Commands that read, write, delete and watch entries. */
@NullMarked
package io.concord.cli.store;

import org.jspecify.annotations.NullMarked;
