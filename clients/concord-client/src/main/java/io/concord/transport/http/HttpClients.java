package io.concord.transport.http;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The settings that all of the transport's HTTP clients share. */
public final class HttpClients {
    private HttpClients() {}

    public static HttpClient.Builder builder(Duration connectTimeout, Optional<SSLContext> tls) {
        var builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(connectTimeout);
        tls.ifPresent(builder::sslContext);
        return builder;
    }
}
