/**
 * Passes a changed configuration on to the beans that use it. Applications must not use this package.
 */
@NullMarked
package io.concord.spring.boot.internal.refresh;

import org.jspecify.annotations.NullMarked;
