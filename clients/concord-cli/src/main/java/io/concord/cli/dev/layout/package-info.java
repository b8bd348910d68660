/**
 * The layout of a cluster on this machine: its nodes with their ports, and its files. The files stay, so that the next start finds
 * the data again.
 */
@NullMarked
package io.concord.cli.dev.layout;

import org.jspecify.annotations.NullMarked;
