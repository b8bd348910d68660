/**
 * The operations of a cache, asynchronously: each operation of JSR-107 as steps over the connection, including expiry, loading,
 * writing through and statistics. Steps that call the application's code run on the caller's executor.
 */
@NullMarked
package io.concord.cache.operation;

import org.jspecify.annotations.NullMarked;
