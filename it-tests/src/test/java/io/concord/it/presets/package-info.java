/** An application whose instances are replaced by ones with another preset. */
@NullMarked
package io.concord.it.presets;

import org.jspecify.annotations.NullMarked;
