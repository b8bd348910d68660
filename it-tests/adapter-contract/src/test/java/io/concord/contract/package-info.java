/**
 * The rules of caches, written once and run through every adapter. A further adapter adds a {@link io.concord.contract.Binding}, which
 * {@link io.concord.contract.Pair} lists, and a subclass of {@link io.concord.contract.LoaderContract} or {@link io.concord.contract.DirectPutContract}.
 */
@NullMarked
package io.concord.contract;

import org.jspecify.annotations.NullMarked;
