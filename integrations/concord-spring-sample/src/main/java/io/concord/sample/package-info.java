/** An application of Spring Boot with local caches. The manual links to it. */
@NullMarked
package io.concord.sample;

import org.jspecify.annotations.NullMarked;
