/**
 * The certificates of members, for {@code concord dev} and {@code concord init}, and the tokens that a local cluster trusts. Only
 * the owner of their directory can read the keys.
 */
@NullMarked
package io.concord.cli.dev.keys;

import org.jspecify.annotations.NullMarked;
