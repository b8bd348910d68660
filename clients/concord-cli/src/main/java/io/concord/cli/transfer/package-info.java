/** Moves entries between files and a cluster, and between prefixes. The cluster finds the changes, and makes them in one commit. */
@NullMarked
package io.concord.cli.transfer;

import org.jspecify.annotations.NullMarked;
