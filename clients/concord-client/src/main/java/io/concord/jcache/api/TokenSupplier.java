package io.concord.jcache.api;

import io.concord.spi.TokenCallback;

/**
 * Supplies the bearer token of an application that has it neither in a file nor in a variable. Set {@code
 * concord.client.token-supplier} in the properties of a {@code CacheManager} to the object itself, or to the name of a public
 * class with a public constructor without parameters.
 */
@FunctionalInterface
public interface TokenSupplier extends TokenCallback {
    /**
     * Returns the token to send, without the prefix {@code Bearer}. The client calls this method before the first request, and
     * again when the cluster rejects the token. The method may block: it runs on a thread of its own, and never concurrently. If
     * it throws, only the current attempt of an operation fails. The client calls it again until the deadline of the operation.
     */
    @Override
    String token();
}
