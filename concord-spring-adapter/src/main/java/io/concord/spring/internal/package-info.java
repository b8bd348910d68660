/** The parts of the adapter that Concord's other modules need. Applications do not use them, and they may change with each version. */
@NullMarked
package io.concord.spring.internal;

import org.jspecify.annotations.NullMarked;
