package io.concord.spi;

/**
 * Application code that returns the bearer token. Settings and transport use this type. Applications implement its subtype
 * {@code TokenSupplier}, which states the contract.
 */
@FunctionalInterface
public interface TokenCallback {
    /** Returns the token to send, without the prefix {@code Bearer}. */
    String token();
}
