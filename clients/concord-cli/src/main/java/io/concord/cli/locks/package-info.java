/** Commands for coordination: {@code concord lock}, {@code concord elect} and {@code concord service}. */
@NullMarked
package io.concord.cli.locks;

import org.jspecify.annotations.NullMarked;
