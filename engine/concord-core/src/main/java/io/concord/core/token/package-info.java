/**
 * The tokens that Concord issues, as far as the store knows them: who has one, and the keys that sign them. The store never
 * contains a token, nor a private key that is not encrypted.
 */
@NullMarked
package io.concord.core.token;

import org.jspecify.annotations.NullMarked;
