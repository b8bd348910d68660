/**
 * Starts, watches and stops the Open Liberty servers of a cluster on this machine. The package does not depend on the command line,
 * so that integration tests can use it too.
 */
@NullMarked
package io.concord.cli.dev.cluster;

import org.jspecify.annotations.NullMarked;
