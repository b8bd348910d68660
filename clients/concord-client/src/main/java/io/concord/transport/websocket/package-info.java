/**
 * The client's side of a WebSocket (RFC 6455): handshake and frames. It does not interpret the messages.
 */
@NullMarked
package io.concord.transport.websocket;

import org.jspecify.annotations.NullMarked;
