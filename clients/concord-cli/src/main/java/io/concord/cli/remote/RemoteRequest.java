package io.concord.cli.remote;

import io.concord.core.protocol.Headers;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request to the cluster. A write gets a request id when it is created, so that it can be repeated.
 *
 * @param path as in {@link io.concord.core.protocol.Routes}, encoded; it may contain the first part of the query
 * @param query names and values, not encoded
 * @param body sent again with each attempt; empty for none
 */
public record RemoteRequest(
        String method,
        String path,
        List<Map.Entry<String, String>> query,
        Map<String, String> headers,
        Optional<BodyPublisher> body) {
    private static final String GET = "GET";
    private static final String JSON = "application/json";

    public static RemoteRequest get(String path) {
        return new RemoteRequest(GET, path, List.of(), Map.of(), Optional.empty());
    }

    public static RemoteRequest delete(String path) {
        return new RemoteRequest("DELETE", path, List.of(), writing(), Optional.empty());
    }

    public static RemoteRequest post(String path) {
        return new RemoteRequest("POST", path, List.of(), writing(), Optional.empty());
    }

    public static RemoteRequest put(String path) {
        return new RemoteRequest("PUT", path, List.of(), writing(), Optional.empty());
    }

    private static Map<String, String> writing() {
        return Map.of(Headers.IDEMPOTENCY_KEY, UUID.randomUUID().toString());
    }

    /**
     * Returns a copy with this request id. The cluster carries out a write once, even if it gets it several times with one id.
     */
    public RemoteRequest named(String id) {
        return header(Headers.IDEMPOTENCY_KEY, id);
    }

    /**
     * Returns a copy without a request id, for operations that do not support it. It is not repeated if it may have been carried
     * out.
     */
    public RemoteRequest unnamed() {
        var fewer = new LinkedHashMap<>(headers);
        fewer.remove(Headers.IDEMPOTENCY_KEY);
        return new RemoteRequest(method, path, query, fewer, body);
    }

    /** Returns the request id; empty if there is none. */
    Optional<String> id() {
        return Optional.ofNullable(headers.get(Headers.IDEMPOTENCY_KEY));
    }

    boolean isWrite() {
        return !method.equals(GET);
    }

    /** Returns a copy with a parameter; this request if the value is null. */
    public RemoteRequest with(String name, @Nullable Object value) {
        if (value == null) {
            return this;
        }
        var more = new ArrayList<>(query);
        more.add(Map.entry(name, value.toString()));
        return new RemoteRequest(method, path, more, headers, body);
    }

    public RemoteRequest header(String name, String value) {
        var more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new RemoteRequest(method, path, query, more, body);
    }

    /** Returns a copy that creates something and changes nothing that exists. */
    public RemoteRequest ifAbsent() {
        return header("If-None-Match", "*");
    }

    /** Returns a copy that changes something only if it has this revision; this request if the revision is null. */
    public RemoteRequest ifRevision(@Nullable Long revision) {
        return revision == null ? this : header("If-Match", "\"" + revision + "\"");
    }

    public RemoteRequest json(String text) {
        return content(JSON, BodyPublishers.ofString(text));
    }

    public RemoteRequest content(String type, BodyPublisher bytes) {
        var typed = header("Content-Type", type);
        return new RemoteRequest(method, path, query, typed.headers, Optional.of(bytes));
    }

    /** Encodes a text as a segment of a path, or as a part of the query. */
    public static String segment(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns the path and the query, encoded. */
    String target() {
        var target = new StringBuilder(path);
        char separator = path.indexOf('?') < 0 ? '?' : '&';
        for (var parameter : query) {
            target.append(separator)
                    .append(segment(parameter.getKey()))
                    .append('=')
                    .append(segment(parameter.getValue()));
            separator = '&';
        }
        return target.toString();
    }
}
