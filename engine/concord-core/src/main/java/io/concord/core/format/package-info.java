/**
 * The primitives of every binary format: bounded reading, growing writing, and one exception for invalid bytes. This package
 * knows nothing about keys or commands and depends only on the JDK.
 */
@NullMarked
package io.concord.core.format;

import org.jspecify.annotations.NullMarked;
