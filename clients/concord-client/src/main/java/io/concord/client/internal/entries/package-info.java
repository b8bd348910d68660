/**
 * Entries, transactions and watches. Single operations and short lists go in batches; long lists and transactions are
 * requests of their own.
 */
@NullMarked
package io.concord.client.internal.entries;

import org.jspecify.annotations.NullMarked;
