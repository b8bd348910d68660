/**
 * Runs generated JPA programs in every form, with the starter's local preset and without a cache. The caches do not follow the database:
 * the tests are in this module because it has Spring Boot, Hibernate and H2.
 */
@NullMarked
package io.concord.jdbc.forms;

import org.jspecify.annotations.NullMarked;
