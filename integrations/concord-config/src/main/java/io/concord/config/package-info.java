/**
 * A source for MicroProfile Config, whose properties are the entries below a prefix. Frameworks find it by themselves once {@code
 * concord.config.prefix} is set.
 */
@NullMarked
package io.concord.config;

import org.jspecify.annotations.NullMarked;
