/**
 * Adds TLS, name lookup, limits and shutdown to the JDK's HTTP client. It knows no operations.
 */
@NullMarked
package io.concord.transport.http;

import org.jspecify.annotations.NullMarked;
