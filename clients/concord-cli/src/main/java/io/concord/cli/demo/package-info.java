/** The command {@code concord demo}. It runs the sample application with Concord and with Caffeine, and prints their answers. */
@NullMarked
package io.concord.cli.demo;

import org.jspecify.annotations.NullMarked;
