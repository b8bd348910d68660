package io.concord.server.http.requests;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A request from this machine over plain HTTP, and the response to it, without a container. */
public final class FakeExchange {
    private final Map<String, Object> asked = new HashMap<>();
    private final Map<String, Object> attributes = new HashMap<>();
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, @Nullable Object> answered = new HashMap<>();
    private final Map<String, String> answeredHeaders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final ByteArrayOutputStream answer = new ByteArrayOutputStream();
    private boolean broken;
    private boolean abandoned;
    private int completions;

    public FakeExchange(String method, String path, byte[] body) {
        asked.put("getMethod", method);
        asked.put("getRequestURI", path);
        asked.put("getContextPath", "");
        asked.put("getProtocol", "HTTP/1.1");
        asked.put("isSecure", false);
        asked.put("getLocalAddr", "127.0.0.1");
        asked.put("getRemoteAddr", "127.0.0.1");
        asked.put("getRemotePort", 40_001);
        asked.put("getInputStream", new Input(body));
        headers.put("Host", "localhost");
        headers.put("Content-Length", Integer.toString(body.length));
    }

    public FakeExchange with(String header, String value) {
        headers.put(header, value);
        return this;
    }

    public FakeExchange inChunks() {
        headers.remove("Content-Length");
        return with("Transfer-Encoding", "chunked");
    }

    public FakeExchange withQuery(String query) {
        asked.put("getQueryString", query);
        return this;
    }

    /** Puts an object into the servlet context, under the name of its type. */
    public <T> FakeExchange in(Class<T> type, T object) {
        asked.put(
                "getServletContext",
                proxy(
                        ServletContext.class,
                        (proxy, method, arguments) -> type.getName().equals(argument(arguments)) ? object : null));
        return this;
    }

    /** Makes the connection break before the body has arrived. */
    public FakeExchange broken() {
        broken = true;
        return this;
    }

    /** Makes the connection break before the answer is written. */
    public FakeExchange abandoned() {
        abandoned = true;
        return this;
    }

    /** Returns the request, which arrives now. */
    public HttpServletRequest request() {
        var request = proxy(HttpServletRequest.class, this::asked);
        RequestContext.arrived(request);
        return request;
    }

    public HttpServletResponse response() {
        return proxy(HttpServletResponse.class, (proxy, method, arguments) -> {
            if (method.getName().equals("getOutputStream")) {
                return new Output();
            }
            if (method.getName().equals("setHeader")) {
                answeredHeaders.put((String) arguments[0], (String) arguments[1]);
            } else if (!method.getName().equals("flushBuffer")) {
                answered.put(method.getName(), arguments[0]);
            }
            return null;
        });
    }

    public @Nullable Object status() {
        return answered.get("setStatus");
    }

    public @Nullable Object contentType() {
        return answered.get("setContentType");
    }

    public @Nullable Object contentLength() {
        return answered.get("setContentLength");
    }

    public @Nullable String header(String name) {
        return answeredHeaders.get(name);
    }

    public byte[] body() {
        return answer.toByteArray();
    }

    public String text() {
        return answer.toString(StandardCharsets.UTF_8);
    }

    /** Returns how often the request was completed after it had become asynchronous. */
    public int completions() {
        return completions;
    }

    private @Nullable Object asked(Object proxy, Method method, Object @Nullable [] arguments) {
        return switch (method.getName()) {
            case "getHeader" -> headers.get((String) argument(arguments));
            case "getHeaders" -> {
                var value = headers.get((String) argument(arguments));
                yield Collections.enumeration(value == null ? List.of() : List.of(value));
            }
            case "getAttribute" -> attributes.get((String) argument(arguments));
            case "setAttribute" -> attributes.put((String) argument(arguments), Objects.requireNonNull(arguments)[1]);
            case "getContentType" -> headers.get("Content-Type");
            case "getContentLengthLong" -> Long.parseLong(headers.getOrDefault("Content-Length", "-1"));
            case "startAsync" ->
                proxy(AsyncContext.class, (async, called, none) -> {
                    completions += called.getName().equals("complete") ? 1 : 0;
                    return called.getName().equals("getResponse") ? response() : null;
                });
            default -> asked.get(method.getName());
        };
    }

    private static Object argument(Object @Nullable [] arguments) {
        if (arguments == null) {
            throw new AssertionError("it has an argument");
        }
        return arguments[0];
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private final class Input extends ServletInputStream {
        private final ByteArrayInputStream bytes;

        Input(byte[] bytes) {
            this.bytes = new ByteArrayInputStream(bytes);
        }

        @Override
        public int read() throws IOException {
            if (broken) {
                throw new IOException("the connection is broken");
            }
            return bytes.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (broken) {
                throw new IOException("the connection is broken");
            }
            return bytes.read(buffer, offset, length);
        }

        @Override
        public boolean isFinished() {
            return bytes.available() == 0;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
            throw new UnsupportedOperationException("it is read by whoever wants to");
        }
    }

    private final class Output extends ServletOutputStream {
        @Override
        public void write(int octet) throws IOException {
            if (abandoned) {
                throw new IOException("the connection is broken");
            }
            answer.write(octet);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            throw new UnsupportedOperationException("it is written by whoever wants to");
        }
    }
}
