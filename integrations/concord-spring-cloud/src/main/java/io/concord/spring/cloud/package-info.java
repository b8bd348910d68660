/**
 * Service discovery and registration for Spring Cloud. With Spring Boot, the dependency is enough: the application registers, and
 * finds others by {@link io.concord.spring.cloud.ConcordDiscoveryClient}.
 */
@NullMarked
package io.concord.spring.cloud;

import org.jspecify.annotations.NullMarked;
