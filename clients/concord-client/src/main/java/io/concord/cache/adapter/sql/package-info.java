/**
 * Finds the tables that SQL reads and writes, for Hibernate's cache and for {@code concord-jdbc}. This package is not API, and depends
 * only on the JDK.
 */
@NullMarked
package io.concord.cache.adapter.sql;

import org.jspecify.annotations.NullMarked;
