/**
 * Follows Spring's transactions and entity managers, and gives each transaction a record of its changes to caches. Applications do not
 * use this package, and it knows no cached method.
 */
@NullMarked
package io.concord.spring.internal.transaction;

import org.jspecify.annotations.NullMarked;
