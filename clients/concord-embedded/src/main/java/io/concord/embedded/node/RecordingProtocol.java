package io.concord.embedded.node;

import io.concord.server.http.admission.CallerSocket;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.apache.coyote.Processor;
import org.apache.coyote.Request;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.coyote.http11.Http11Processor;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.ApplicationBufferHandler;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketBufferHandler;

/**
 * HTTP/1.1 that keeps the head of each request as it was received. Tomcat repairs some ambiguous heads, which Concord refuses,
 * and changes its buffer while it parses.
 */
final class RecordingProtocol extends Http11NioProtocol {
    static final int HEAD_BYTES_MAX = 64 << 10;

    /** More than Tomcat's buffers hold: a head and what follows it. */
    private static final int KEPT_BYTES = 2 * HEAD_BYTES_MAX;

    /** A place among the notes of a request that Tomcat leaves free. */
    private static final int PROCESSOR_NOTE = 7;

    RecordingProtocol() {
        super(new NioEndpoint() {
            @Override
            protected NioChannel createChannel(SocketBufferHandler buffers) {
                return new RecordingChannel(buffers);
            }
        });
        setMaxHttpHeaderSize(HEAD_BYTES_MAX);
        // Tomcat ends a request when its caller leaves, perhaps while another thread still answers it. If it reused
        // the objects of that request, the answer could reach another caller.
        setProcessorCache(0);
        getEndpoint().getSocketProperties().setBufferPool(0);
    }

    /** Returns the head of a request, one character for each byte. Call it once, before the body is read. */
    static String takeHead(Request request) {
        return ((RecordingProcessor) request.getNote(PROCESSOR_NOTE)).takeHead();
    }

    /** Returns a test of whether the caller of a running request has closed its connection. */
    static BooleanSupplier disconnected(Request request) {
        return ((RecordingProcessor) request.getNote(PROCESSOR_NOTE)).socket()::isClosed;
    }

    @Override
    protected Processor createProcessor() {
        var processor = new RecordingProcessor(this);
        processor.getRequest().setNote(PROCESSOR_NOTE, processor);
        return processor;
    }

    private static final class RecordingProcessor extends Http11Processor {
        RecordingProcessor(RecordingProtocol protocol) {
            super(protocol, protocol.getAdapter());
        }

        /**
         * Reads the rest of a body that was refused as too large. Tomcat does that only for synchronous requests. A caller that is
         * still sending would otherwise see a broken connection instead of the answer.
         */
        @Override
        protected SocketState dispatchEndRequest() {
            if (response.getStatus() == HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE && !request.hasExpectation()) {
                try {
                    int read = 0;
                    while (read >= 0 && request.getBytesRead() < LoopbackConnector.BODY_BYTES_MAX) {
                        read = request.doRead(ApplicationBufferHandler.EMPTY);
                    }
                } catch (IOException callerHasLeft) {
                    return SocketState.CLOSED;
                }
            }
            return super.dispatchEndRequest();
        }

        CallerSocket socket() {
            return new CallerSocket(
                    ((NioChannel) Objects.requireNonNull(getSocketWrapper()).getSocket()).getIOChannel(), false);
        }

        String takeHead() {
            var channel = (RecordingChannel)
                    Objects.requireNonNull(getSocketWrapper()).getSocket();
            // The buffer begins with the head, and its position is the end of the head.
            var parsed = ((ApplicationBufferHandler) getRequest().getInputBuffer()).getByteBuffer();
            return channel.take(parsed.position(), parsed.remaining());
        }
    }

    /** Tomcat reads a connection on one thread at a time. */
    private static final class RecordingChannel extends NioChannel {
        private StringBuilder received = new StringBuilder();

        RecordingChannel(SocketBufferHandler buffers) {
            super(buffers);
        }

        @Override
        public void reset(SocketChannel connection, NioEndpoint.NioSocketWrapper wrapper) throws IOException {
            super.reset(connection, wrapper);
            received = new StringBuilder();
        }

        @Override
        public int read(ByteBuffer into) throws IOException {
            int count = super.read(into);
            if (count > 0) {
                var bytes = new byte[count];
                into.get(into.position() - count, bytes);
                received.append(new String(bytes, StandardCharsets.ISO_8859_1));
                if (received.length() > 2 * KEPT_BYTES) {
                    received.delete(0, received.length() - KEPT_BYTES);
                }
            }
            return count;
        }

        /** @param unparsedBytes the bytes after the head that the processor has taken from this channel */
        String take(int headBytes, int unparsedBytes) {
            bufHandler.configureReadBufferForRead();
            int end = received.length()
                    - unparsedBytes
                    - bufHandler.getReadBuffer().remaining();
            var taken = received.substring(end - headBytes, end);
            received.delete(0, end);
            return taken;
        }
    }
}
