/**
 * Provides the token for each request. It comes from a setting, a file, the application or an identity provider.
 */
@NullMarked
package io.concord.transport.token;

import org.jspecify.annotations.NullMarked;
