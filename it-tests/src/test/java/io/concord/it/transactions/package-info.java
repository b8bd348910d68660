/**
 * A Spring application with cached methods and random transactions, on JDBC and JPA. It uses only API of the release 7ade5f2c, so it
 * also runs with that client.
 */
@NullMarked
package io.concord.it.transactions;

import org.jspecify.annotations.NullMarked;
