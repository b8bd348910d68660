/**
 * The configuration of an application, read from the entries below a prefix. The modules for MicroProfile Config, Spring Boot and
 * OpenFeature use it.
 */
@NullMarked
package io.concord.client.config;

import org.jspecify.annotations.NullMarked;
