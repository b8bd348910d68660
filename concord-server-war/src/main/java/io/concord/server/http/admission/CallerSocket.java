package io.concord.server.http.admission;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** The socket of a request whose body has been read. A servlet container notices a closed connection only when it writes. */
public record CallerSocket(SocketChannel channel, boolean isEncrypted) {
    /** Takes no bytes from the socket, and does not block. With TLS, any bytes count as the message that ends the connection. */
    public boolean isClosed() {
        try (var selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_READ);
            return selector.selectNow() > 0
                    && (isEncrypted || channel.socket().getInputStream().available() == 0);
        } catch (IOException | IllegalStateException e) {
            return !channel.isOpen();
        }
    }
}
