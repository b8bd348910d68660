/**
 * Entries, transactions and watches. Single operations go in batches; lists and transactions are requests of their own.
 */
@NullMarked
package io.concord.client.internal.entries;

import org.jspecify.annotations.NullMarked;
