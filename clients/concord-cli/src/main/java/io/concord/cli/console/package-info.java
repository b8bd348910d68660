/** The output of the commands: messages, tables, JSON and exit codes. */
@NullMarked
package io.concord.cli.console;

import org.jspecify.annotations.NullMarked;
