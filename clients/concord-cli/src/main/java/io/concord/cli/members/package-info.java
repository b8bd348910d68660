/** Commands for operators about the members of a cluster: their status, votes, leader, snapshots and releases. */
@NullMarked
package io.concord.cli.members;

import org.jspecify.annotations.NullMarked;
