/**
 * Generated programs of transactions, listeners and failures, on a database with snapshots. They are judged by what that database has
 * committed, and when.
 */
@NullMarked
package io.concord.contract.transactions;

import org.jspecify.annotations.NullMarked;
