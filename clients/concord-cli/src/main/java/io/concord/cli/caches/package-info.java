/** {@code concord cache}: shows and controls the caches of applications. It sends the same requests as the console. */
@NullMarked
package io.concord.cli.caches;

import org.jspecify.annotations.NullMarked;
