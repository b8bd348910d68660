/** The {@code concord} command with its subcommands, and how it reports failures. The commands of one subject are a package. */
@NullMarked
package io.concord.cli;

import org.jspecify.annotations.NullMarked;
