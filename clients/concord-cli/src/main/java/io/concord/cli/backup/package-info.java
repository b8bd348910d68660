/** The commands {@code concord backup …}, which create, verify, list, delete and restore backup files. */
@NullMarked
package io.concord.cli.backup;

import org.jspecify.annotations.NullMarked;
