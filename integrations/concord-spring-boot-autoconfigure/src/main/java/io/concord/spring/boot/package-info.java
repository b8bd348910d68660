/**
 * Spring Boot support for Concord caches: properties, auto-configuration, health and meters around {@link io.concord.spring}.
 * Only Boot uses the auto-configurations; applications may use and replace the other classes.
 */
@NullMarked
package io.concord.spring.boot;

import org.jspecify.annotations.NullMarked;
