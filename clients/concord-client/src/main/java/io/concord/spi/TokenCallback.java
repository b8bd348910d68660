package io.concord.spi;

/**
 * Application code that returns the bearer token, as settings and transport know it. Applications implement its subtype {@code
 * TokenSupplier}, which has the contract.
 */
@FunctionalInterface
public interface TokenCallback {
    /** Returns the token to send, without the prefix {@code Bearer}. */
    String token();
}
