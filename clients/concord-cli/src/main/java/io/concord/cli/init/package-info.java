/**
 * {@code concord init}, which writes the certificates, secrets and settings of a cluster into folders. The command only works on
 * files: it contacts no node and looks up no name.
 */
@NullMarked
package io.concord.cli.init;

import org.jspecify.annotations.NullMarked;
