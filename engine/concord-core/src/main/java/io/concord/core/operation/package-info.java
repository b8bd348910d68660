/**
 * The operations on data and their outcomes. The log, batches and the state machine share these types. Clients have this package,
 * so administration has its operations and outcomes elsewhere.
 */
@NullMarked
package io.concord.core.operation;

import org.jspecify.annotations.NullMarked;
