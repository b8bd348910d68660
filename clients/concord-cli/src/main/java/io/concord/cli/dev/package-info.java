/**
 * {@code concord dev}: a secured cluster on this machine. The commands print how to use the cluster; {@link
 * io.concord.cli.dev.cluster} starts it.
 */
@NullMarked
package io.concord.cli.dev;

import org.jspecify.annotations.NullMarked;
