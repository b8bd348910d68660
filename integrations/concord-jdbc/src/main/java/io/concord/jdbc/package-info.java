/**
 * Lets cached methods follow their database: a change of a table evicts the results that were read from it. Spring Boot configures it,
 * see {@code docs/caches/follow-database.md}.
 */
@NullMarked
package io.concord.jdbc;

import org.jspecify.annotations.NullMarked;
