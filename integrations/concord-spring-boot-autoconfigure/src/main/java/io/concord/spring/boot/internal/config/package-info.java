/**
 * Turns imported entries into property sources, and keeps them current. Applications must not use this package.
 */
@NullMarked
package io.concord.spring.boot.internal.config;

import org.jspecify.annotations.NullMarked;
