/**
 * The interfaces by which the client finds a store in its own JVM. Only {@code concord-embedded} of the same version implements
 * them; they are not for applications.
 */
@NullMarked
package io.concord.spi;

import org.jspecify.annotations.NullMarked;
