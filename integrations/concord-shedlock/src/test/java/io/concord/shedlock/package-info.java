/** Tests of the lock provider. */
@NullMarked
package io.concord.shedlock;

import org.jspecify.annotations.NullMarked;
