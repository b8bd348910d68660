/**
 * The server's JSON provider, and the parsing of JSON from clients. All parts of the server accept the same text, in bodies, values
 * and tokens.
 */
@NullMarked
package io.concord.server.json;

import org.jspecify.annotations.NullMarked;
