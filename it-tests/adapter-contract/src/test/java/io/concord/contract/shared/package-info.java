/** The rules of {@code preset=shared}: a put is kept, and a load may go. Each adapter with shared values runs them. */
@NullMarked
package io.concord.contract.shared;

import org.jspecify.annotations.NullMarked;
