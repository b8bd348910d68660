/**
 * The rules of local caches, written once and run through every adapter. A further adapter adds only a subclass of
 * {@link io.concord.contract.LoaderContract} or {@link io.concord.contract.DirectPutContract}.
 */
@NullMarked
package io.concord.contract;

import org.jspecify.annotations.NullMarked;
