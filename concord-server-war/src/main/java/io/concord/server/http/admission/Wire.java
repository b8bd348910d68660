package io.concord.server.http.admission;

import static io.concord.server.http.admission.LibertyClasses.field;

import io.concord.server.http.requests.RequestContext;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the head of a request from Open Liberty's buffers. There is no API for this, so it depends on the names of internal
 * fields. Without this {@link Aid}, only the rules of {@link RequestHead} apply. {@code AmbiguousRequestsIT} checks the effect.
 */
public final class Wire {
    private static final System.Logger LOG = System.getLogger(Wire.class.getName());
    private static final ConcurrentHashMap<String, Method> METHODS = new ConcurrentHashMap<>();
    private static final ConcurrentHashMap<String, Field> FIELDS = new ConcurrentHashMap<>();

    /** Attribute in which another container gives the head as it was received, one character for each byte. */
    public static final String RECEIVED = "io.concord.received";

    private static volatile boolean readsBytes = true;
    private static volatile boolean findsSockets = true;

    private Wire() {}

    static void setUp(LibertyClasses classes) {
        readsBytes = Aid.REQUEST_BYTES.setUp(Wire::requireBuffers, classes);
        findsSockets = Aid.CALLER_SOCKET.setUp(Wire::requireSockets, classes);
    }

    static void requireBuffers(LibertyClasses classes) throws ReflectiveOperationException {
        var message = messageType(classes);
        field(message, "parseIndex", int.class);
        var buffer = field(message, "parseBuffers", Object[].class).getType().getComponentType();
        if (buffer.getMethod("getWrappedByteBuffer").getReturnType() != ByteBuffer.class) {
            throw new NoSuchMethodException("ByteBuffer " + buffer.getName() + ".getWrappedByteBuffer()");
        }
    }

    /** The bundle for TLS is out of reach here, so the first request that needs its field checks it. */
    static void requireSockets(LibertyClasses classes) throws ReflectiveOperationException {
        field(field(messageType(classes), "myHSC", Object.class).getType(), "myTSC", Object.class);
        var link = classes.named("com.ibm.ws.tcpchannel.internal.TCPConnLink");
        field(field(link, "socketIOChannel", Object.class).getType(), "channel", SocketChannel.class);
    }

    /** Checks the way from a servlet's request to its message. */
    private static Class<?> messageType(LibertyClasses classes) throws ReflectiveOperationException {
        classes.named("com.ibm.ws.webcontainer.srt.SRTServletRequest").getMethod("getIRequest");
        field(classes.named("com.ibm.ws.webcontainer.osgi.request.IRequestImpl"), "request", Object.class);
        field(classes.named("com.ibm.ws.http.dispatcher.internal.channel.HttpRequestImpl"), "message", Object.class);
        return classes.named("com.ibm.ws.http.channel.internal.HttpRequestMessageImpl");
    }

    /**
     * Refuses a request whose head can be read in more than one way. If the body is chunked, the connection is closed after the
     * request, because the container finds the end of the body by numbers that it does not check.
     *
     * @throws io.concord.server.service.RequestFailure if the head is ambiguous
     */
    public static void check(HttpServletRequest request, HttpServletResponse response) {
        if (RequestHead.FRAMED.equals(request.getProtocol())) {
            // Its frames can be read in only one way.
            return;
        }
        var read = request.getAttribute(RECEIVED) instanceof String given ? Optional.of(given) : read(request);
        if (read.isPresent()
                && WireHead.last(read.get(), request.getMethod()).check().isChunked()) {
            response.setHeader("Connection", "close");
        }
    }

    private static Optional<String> read(ServletRequest request) {
        try {
            var unwrapped = request;
            while (unwrapped instanceof ServletRequestWrapper wrapper) {
                unwrapped = wrapper.getRequest();
            }
            var container = invoke(unwrapped, "getIRequest");
            var message = value(value(container, "request"), "message");
            if (findsSockets) {
                request.setAttribute(
                        RequestContext.DISCONNECTED, (Supplier<BooleanSupplier>) () -> disconnected(message));
            }
            if (!readsBytes) {
                return Optional.empty();
            }
            var buffers = (Object[]) value(message, "parseBuffers");
            var last = (Integer) value(message, "parseIndex");
            var text = new StringBuilder();
            for (var i = 0; i <= last; i++) {
                text.append(text(buffers[i], i == last));
            }
            return Optional.of(text.toString());
        } catch (ReflectiveOperationException | RuntimeException e) {
            // The next request is read again, so that no caller can switch the check off.
            Aid.REQUEST_BYTES.lose(e);
            return Optional.empty();
        }
    }

    private static BooleanSupplier disconnected(Object message) {
        try {
            var link = value(value(message, "myHSC"), "myTSC");
            boolean isEncrypted = link.getClass().getSimpleName().equals("SSLConnectionLink");
            var socket = value(isEncrypted ? value(link, "deviceServiceContext") : link, "socketIOChannel");
            return new CallerSocket((SocketChannel) value(socket, "channel"), isEncrypted)::isClosed;
        } catch (ReflectiveOperationException e) {
            Aid.CALLER_SOCKET.lose(e);
            return () -> false;
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "the socket of a request cannot be found, so its caller counts as connected", e);
            return () -> false;
        }
    }

    /** Returns the text of a buffer. The last one is cut where the head ends: the body or the next request follows. */
    private static String text(Object buffer, boolean last) throws ReflectiveOperationException {
        var bytes = ((ByteBuffer) invoke(buffer, "getWrappedByteBuffer")).duplicate();
        var copy = new byte[last ? bytes.position() : bytes.limit()];
        bytes.clear();
        bytes.get(copy);
        return new String(copy, StandardCharsets.ISO_8859_1);
    }

    private static Object invoke(Object on, String name) throws ReflectiveOperationException {
        var key = on.getClass().getName() + "." + name;
        var method = METHODS.get(key);
        if (method == null) {
            method = on.getClass().getMethod(name);
            METHODS.put(key, method);
        }
        return method.invoke(on);
    }

    private static Object value(@Nullable Object of, String name) throws ReflectiveOperationException {
        if (of == null) {
            throw new NoSuchFieldException(name);
        }
        var key = of.getClass().getName() + "." + name;
        var field = FIELDS.get(key);
        if (field == null) {
            field = field(of.getClass(), name, Object.class);
            FIELDS.put(key, field);
        }
        var found = field.get(of);
        if (found == null) {
            throw new IllegalStateException(key + " is null");
        }
        return found;
    }
}
