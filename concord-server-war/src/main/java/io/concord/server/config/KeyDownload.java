package io.concord.server.config;

import io.concord.core.format.SavedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gets the provider's keys from a URL, with the JVM's proxy settings and the server's TLS settings. Limits time and size. */
final class KeyDownload {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int BYTES_MAX = 1 << 20;

    private KeyDownload() {}

    static String text(URI uri) throws IOException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        var connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setUseCaches(false);
        connection.setRequestProperty("Accept", "application/json, */*");
        try {
            int status = status(connection, endNanos);
            var target = String.valueOf(connection.getHeaderField("Location"));
            // The JDK follows only redirects that keep the scheme.
            if (status / 100 == 3 && uri.getScheme().equalsIgnoreCase("http") && target.startsWith("https://")) {
                return text(URI.create(target));
            }
            if (status / 100 != 2) {
                throw new ProtocolException("the provider answers with status " + status);
            }
            return body(connection.getInputStream(), endNanos);
        } finally {
            connection.disconnect();
        }
    }

    /** The read timeout alone would not end headers that arrive slowly. */
    private static int status(HttpURLConnection connection, long endNanos) throws IOException {
        var cut = CompletableFuture.runAsync(
                connection::disconnect, CompletableFuture.delayedExecutor(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
        try {
            return connection.getResponseCode();
        } catch (IOException e) {
            requireTime(endNanos);
            throw e;
        } finally {
            cut.cancel(false);
        }
    }

    private static String body(InputStream in, long endNanos) throws IOException {
        var body = new ByteArrayOutputStream();
        var buffer = new byte[8192];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            body.write(buffer, 0, count);
            if (body.size() > BYTES_MAX) {
                throw new IOException("the answer has more than " + BYTES_MAX + " bytes");
            }
            requireTime(endNanos);
        }
        return new String(SavedText.unmarked(body.toByteArray()), StandardCharsets.UTF_8);
    }

    private static void requireTime(long endNanos) throws SocketTimeoutException {
        if (System.nanoTime() - endNanos > 0) {
            throw new SocketTimeoutException("the answer takes more than " + TIMEOUT_MILLIS + " ms");
        }
    }
}
