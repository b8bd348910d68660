/**
 * The adapter for Hibernate's second-level cache: turns loads, flushes and statements into the engine's loads and changes. Only Hibernate
 * loads these classes.
 */
@NullMarked
package io.concord.jcache.hibernate;

import org.jspecify.annotations.NullMarked;
