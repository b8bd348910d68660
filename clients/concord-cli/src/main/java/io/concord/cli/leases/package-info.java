/** {@code concord lease}: manages leases, which let several entries expire together. */
@NullMarked
package io.concord.cli.leases;

import org.jspecify.annotations.NullMarked;
