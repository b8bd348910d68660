/**
 * Runs generated Spring programs with the shared preset and with a real Redis. The caches do not follow the database: the tests are in
 * this module because it has Spring Boot, Hibernate and H2.
 */
@NullMarked
package io.concord.jdbc.redis;

import org.jspecify.annotations.NullMarked;
