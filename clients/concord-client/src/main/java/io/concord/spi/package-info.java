/**
 * The interfaces by which the lower layers of the client call code above them: an embedded store, or the supplier of a token.
 * Applications do not use them directly, and they may change with each version.
 */
@NullMarked
package io.concord.spi;

import org.jspecify.annotations.NullMarked;
