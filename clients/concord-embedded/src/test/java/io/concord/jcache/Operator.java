package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.protocol.client.Json;
import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;

/** Sends the requests of an administrator, which the Java client lacks. */
final class Operator {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Operator() {}

    static Json post(EmbeddedConcord store, String path, String json) throws Exception {
        return Json.parse(
                new String(send(store, "POST", path, json.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8));
    }

    static byte[] send(EmbeddedConcord store, String method, String path, byte[] body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(store.endpoint() + "/v1/" + path))
                .header("Authorization", "Bearer " + store.token())
                .header("Content-Type", method.equals("PUT") ? "application/octet-stream" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        assertThat(response.statusCode())
                .as(new String(response.body(), StandardCharsets.UTF_8))
                .isBetween(200, 201);
        return response.body();
    }
}
