/** Runs generated programs without a cache, with Caffeine and with Concord. It uses only what an application can see. */
@NullMarked
package io.concord.spring.comparison;

import org.jspecify.annotations.NullMarked;
