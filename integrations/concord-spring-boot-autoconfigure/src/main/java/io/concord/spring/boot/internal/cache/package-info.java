/** Finds Concord's cache manager behind wrappers and mocks. Applications do not use this package. */
@NullMarked
package io.concord.spring.boot.internal.cache;

import org.jspecify.annotations.NullMarked;
