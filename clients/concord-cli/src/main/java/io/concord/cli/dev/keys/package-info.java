/**
 * The keys of a cluster on this machine: the certificates of its members, and the tokens that it trusts. Only the owner of the data
 * directory can read them.
 */
@NullMarked
package io.concord.cli.dev.keys;

import org.jspecify.annotations.NullMarked;
