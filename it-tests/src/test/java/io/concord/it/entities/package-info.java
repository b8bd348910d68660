/**
 * Applications that read and write growing versions through Hibernate's second-level cache, on PostgreSQL. They use no class of
 * Concord, so they also run with a released client.
 */
@NullMarked
package io.concord.it.entities;

import org.jspecify.annotations.NullMarked;
